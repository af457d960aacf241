package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.internal.ring.FoundCluster;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Lets nodes with {@code --peers} and empty directories bootstrap their cluster. A node decides that itself, so this can do no harm to one with data. */
final class WaitingNodes {

    private static final long PAUSE_MS = 200;

    private final MemberFinder nodes;
    private final Consumer<String> onWaiting;
    private boolean hasAsked;
    private boolean hasToldOfWait;

    WaitingNodes(final MemberFinder nodes, final Consumer<String> onWaiting) {
        this.nodes = nodes;
        this.onWaiting = onWaiting;
    }

    /** Returns the line to print, or fails with a {@link CommandFailure}. */
    String init(final Duration timeout) throws InterruptedException {
        final long startNs = System.nanoTime();
        while (true) {
            final boolean isLast = System.nanoTime() - startNs >= timeout.toNanos();
            final Map<String, MemberAnswer> members = find(isLast);
            final List<RingState> told = members.values().stream()
                    .filter(MemberAnswer.Found.class::isInstance)
                    .map(answer -> ((MemberAnswer.Found) answer).ring())
                    .toList();
            final boolean exists =
                    told.stream().anyMatch(ring -> FoundCluster.votes(ring) || FoundCluster.historyOf(ring) != null);
            if (exists && !hasAsked) {
                return "the cluster exists already; nothing was changed";
            }
            if (exists && told.stream().allMatch(FoundCluster::votes)) {
                return "the cluster serves, with " + Numbers.counted(members.size(), "member");
            }
            if (isLast) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the cluster does not serve: start all members with the same --peers, then run this command again. "
                                + problemsOf(members, told.size() < members.size()));
            }
            members.forEach(this::ask);
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    /** Scripts start the nodes and this command together, so it waits for the first node too. */
    private Map<String, MemberAnswer> find(final boolean isLast) {
        try {
            return nodes.find(nodes.ring().nodes());
        } catch (final CommandFailure e) {
            if (isLast || e.exitCode() != ExitCode.CANNOT_CONNECT) {
                throw e;
            }
            if (!hasToldOfWait) {
                hasToldOfWait = true;
                onWaiting.accept(String.valueOf(e.getMessage()));
            }
            return Map.of();
        }
    }

    private void ask(final String name, final MemberAnswer answer) {
        try {
            if (answer instanceof MemberAnswer.Found found && found.calls().awaitsInit()) {
                hasAsked = true;
                found.calls().initCluster();
            }
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, name + " cannot start the cluster: " + e.getMessage(), e);
        }
    }

    /** If members are missing, the others only repeat that. */
    private static String problemsOf(final Map<String, MemberAnswer> members, final boolean isAnyMissing) {
        return members.entrySet().stream()
                .filter(member -> !isAnyMissing || member.getValue() instanceof MemberAnswer.Missing)
                .map(member -> member.getKey() + ": " + stateOf(member.getValue()))
                .collect(Collectors.joining("; "));
    }

    private static String stateOf(final MemberAnswer answer) {
        if (answer instanceof MemberAnswer.Missing missing) {
            return missing.problem();
        }
        final RingState ring = ((MemberAnswer.Found) answer).ring();
        if (FoundCluster.votes(ring)) {
            return "votes";
        }
        final Roster roster = Objects.requireNonNull(ring.roster());
        // The node's advice follows the semicolon, and is to run this command.
        return roster.progress().split("; ", 2)[0];
    }
}
