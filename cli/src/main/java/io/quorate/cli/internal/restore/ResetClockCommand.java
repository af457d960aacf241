package io.quorate.cli.internal.restore;

import io.quorate.QuorateClient;
import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.option.TransportKind;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.internal.node.Reach;
import io.quorate.node.internal.reset.ClockReset;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Brings a cluster back from the future. */
@Command(
        name = "reset-clock",
        description = {
            "Fixes a cluster whose clocks were ahead, and have been corrected. Versions from the future get the present time, and keep their values.",
            "Without --yes it only looks. Stop all clients first: fencing tokens go back. It needs all members, and the role admin. If it is stopped, run it again."
        },
        footer = {
            "",
            "Example:",
            "  quorate cluster reset-clock --target quorate://127.0.0.1:7001 --yes",
            "",
            "See docs/recovery.md."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ResetClockCommand implements Callable<Integer> {

    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
    private static final long MAX_OFFSET_MS = HybridLogicalClock.DEFAULT_MAX_AHEAD_MS / 2;

    @Spec
    private CommandSpec spec;

    @Mixin
    private TargetOptions target;

    @Mixin
    private ConnectionOptions reach;

    @Option(names = "--yes", description = "Do it: all clients are stopped, and fencing tokens may go back.")
    private boolean isConfirmed;

    @Override
    public Integer call() throws InterruptedException {
        if (reach.transportKind() == TransportKind.REDIS) {
            throw new UsageError(
                    spec, "this command is for Quorate nodes: on Redis servers, use 'quorate purge' for each key");
        }
        try (QuorateClient client = target.connect(reach);
                MemberFinder nodes = MemberFinder.beside(client, reach.grpcTransport(), CALL_TIMEOUT)) {
            NodeStatuses.await(client, reach.dialTimeout());
            TargetCluster.membersOf(client).forEach(ResetClockCommand::requireSameClock);
            final RingState state = nodes.ring();
            if (!state.former().isEmpty()) {
                throw new IOException("the members are changing, which 'quorate cluster resume' ends");
            }
            final RingSnapshot ring =
                    RingSnapshot.of(state, client.replication().ring());
            final List<ResetMember> members = new ArrayList<>();
            final Map<String, MemberAnswer> answers = nodes.find(ring.nodes());
            for (final NodeDescriptor node : ring.nodes()) {
                members.add(ResetMember.connect(node, Objects.requireNonNull(answers.get(node.name())), state));
            }
            reset(ring, members);
            return ExitCode.OK;
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the clock is not reset: " + e.getMessage()
                            + "; fix that, then run the same command again, before you start clients",
                    e);
        }
    }

    private static void requireSameClock(final NodeStatus node) {
        if (!node.connected()
                || node.lastProblem() != null
                || node.clockOffsetMs().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    node.name()
                            + " does not answer, and all members are needed: start it, or from outside the cluster's network, "
                            + Reach.FORWARD + " in --target; nothing was changed (" + NodeStatuses.text(node) + ")");
        }
        final long offsetMs = Math.abs(node.clockOffsetMs().getAsLong());
        if (offsetMs > MAX_OFFSET_MS) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the clocks of " + node.name() + " and this machine are " + offsetMs + " ms apart, and may be "
                            + MAX_OFFSET_MS + ": correct the wrong one first; nothing was changed");
        }
    }

    private void reset(final RingSnapshot ring, final List<ResetMember> members)
            throws IOException, InterruptedException {
        final ClockReset reset = new ClockReset(
                ring,
                members,
                System::currentTimeMillis,
                members.stream()
                        .mapToLong(member -> member.description().clockReset())
                        .max()
                        .orElseThrow());
        final long floorMs = members.stream()
                .mapToLong(member ->
                        HybridLogicalClock.wallMsOf(member.description().atomicPurgedUpTo()))
                .max()
                .orElseThrow();
        final LongSummaryStatistics future = reset.survey();
        final long nowMs = System.currentTimeMillis();
        final long latestMs = Math.max(floorMs, future.getMax());
        final boolean isAhead = latestMs - nowMs > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
        say("the clocks of all members say " + Instant.ofEpochMilli(nowMs));
        say(
                isAhead
                        ? "the cluster has been at " + Instant.ofEpochMilli(latestMs) + "; its members hold "
                                + Numbers.counted(future.getCount(), "record") + " from the future"
                        : "nothing in the cluster is from the future");
        if (isAhead) {
            say("with a reset, fencing tokens go back to " + HybridLogicalClock.of(nowMs, 0)
                    + ": whatever checks them must forget the higher ones");
        }
        say(
                "this cannot detect TTLs that began while only the nodes were ahead: see 'quorate atomic shorten-ttl --help'");
        if (isConfirmed && (isAhead || mayBeUnfinished(members))) {
            reset.announce();
            reset.run();
            // Versions within the limit were left, and would hide the next writes.
            Thread.sleep(HybridLogicalClock.DEFAULT_MAX_AHEAD_MS);
            say("the clock is reset. Start the clients, and make new backups: the members refuse older directories");
        } else {
            say("nothing was changed" + (isAhead ? ". If the clocks are right, stop all clients, and add --yes" : ""));
        }
    }

    /** An earlier run may have left no record from the future, and still have ended before its last step. */
    private static boolean mayBeUnfinished(final List<ResetMember> members) throws IOException {
        for (final ResetMember member : members) {
            if (member.calls().mayHaveOpenClockReset()) {
                return true;
            }
        }
        return false;
    }

    private void say(final String line) {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }
}
