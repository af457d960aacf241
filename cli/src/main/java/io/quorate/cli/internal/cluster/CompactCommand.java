package io.quorate.cli.internal.cluster;

import io.quorate.QuorateClient;
import io.quorate.cli.internal.data.Settling;
import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.option.TransportKind;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.server.grpc.internal.calls.RepairCalls;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Removes dead values from the directories of all members. */
@Command(
        name = "compact",
        description = {
            "Removes every value that was deleted, expired or replaced from the files of all members. It repairs them, and then rewrites one after the other, while they serve.",
            "It needs all members, and the role admin. It exits with 0 only if no such value is left. If you stop it, the node that it waits for continues."
        },
        footer = {
            "",
            "Example:",
            "  quorate cluster compact --target quorate://127.0.0.1:7001",
            "",
            "Names of keys, older backups and freed blocks of the disks remain. See docs/security.md."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CompactCommand implements Callable<Integer> {
    private static final Duration LONGEST_COMPACTION = Duration.ofHours(24);

    @Spec
    private CommandSpec spec;

    @Mixin
    private TargetOptions target;

    @Mixin
    private ClientOptions options;

    private final Map<String, List<StoreRecord>> firstStores = new HashMap<>();

    /** Something that one member does. */
    private interface Step {
        void run(NodeDescriptor node, MemberAnswer.Found member) throws IOException, InterruptedException;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (options.reach().transportKind() == TransportKind.REDIS) {
            throw new UsageError(
                    spec,
                    "this command is for Quorate nodes: Redis servers rewrite their files by BGREWRITEAOF and BGSAVE");
        }
        try (QuorateClient client = target.connectForMany(options, Settling.IN_FLIGHT);
                MemberFinder finder =
                        MemberFinder.beside(client, options.reach().grpcTransport(), Repairs.ANSWER_TIMEOUT)) {
            final RingState ring = finder.ring();
            if (!ring.former().isEmpty()) {
                throw failure("the members are changing, which 'quorate cluster resume' ends");
            }
            final AtomicBoolean hasAtomicKeys = new AtomicBoolean();
            onEach(finder, ring, (node, member) -> {
                member.calls().repairs().askOfCompaction(0, 0, Repairs.ANSWER_TIMEOUT);
                hasAtomicKeys.compareAndSet(false, member.calls().describe().hasAtomicKeys());
            });
            if (hasAtomicKeys.get()) {
                say("looking for transactions that dead clients have left");
                Settling.run(client, options, spec);
            }
            // All of them first: a member drops a key that it no longer owns only if each replica is as new.
            onEach(finder, ring, this::repair);
            onEach(finder, ring, this::compact);
            // A new or rebuilt member may have copied a value before its source had replaced it.
            onEach(finder, ring, (node, member) -> {});
            say("no member's files have a value that was deleted, expired or replaced before this command began");
            return ExitCode.OK;
        }
    }

    private void onEach(final MemberFinder finder, final RingState ring, final Step step) throws InterruptedException {
        for (final NodeDescriptor node : ring.nodes()) {
            try {
                final MemberAnswer.Found member = Objects.requireNonNull(
                                finder.find(List.of(node)).get(node.name()))
                        .orElseThrow();
                requireUnchanged(node.name(), member.ring(), ring.epoch());
                step.run(node, member);
            } catch (final IOException e) {
                throw failure(node.name() + ": " + e.getMessage());
            }
        }
    }

    /** A member that was restarted or rebuilt may have lost what an earlier step has done. */
    private void requireUnchanged(final String name, final RingState told, final long epoch) throws IOException {
        if (told.epoch() != epoch) {
            throw new IOException("it serves the ring of epoch " + told.epoch() + ", not " + epoch);
        }
        final Roster roster = told.roster();
        if (roster == null || roster.standing() != Standing.VOTES) {
            throw new IOException("it has no vote: wait for 'quorate ring --wait-healthy'");
        }
        final List<StoreRecord> store = roster.stores().stream()
                .filter(known -> known.member().equals(name))
                .toList();
        if (!firstStores.computeIfAbsent(name, first -> store).equals(store)) {
            throw new IOException("it was restarted meanwhile");
        }
    }

    private void repair(final NodeDescriptor node, final MemberAnswer.Found member)
            throws IOException, InterruptedException {
        final RepairState state = Repairs.run(member.calls().repairs(), RepairScope.DEFAULT);
        if (!state.skipped().isEmpty()) {
            throw new IOException(
                    "it cannot compare its keys with " + String.join(", ", state.skipped()) + ": see its log");
        }
        if (state.damagedCount() > 0) {
            throw new IOException("it has damaged records: start it with an empty directory");
        }
        say(node.name() + " is repaired, and had missed " + Numbers.counted(state.missedCount(), "write"));
    }

    private void compact(final NodeDescriptor node, final MemberAnswer.Found member)
            throws IOException, InterruptedException {
        final RepairCalls calls = member.calls().repairs();
        final long id = new SecureRandom().nextLong() | 1;
        final long endNs = System.nanoTime() + LONGEST_COMPACTION.toNanos();
        boolean hasBegun = false;
        while (System.nanoTime() - endNs < 0) {
            final CompactionState state =
                    calls.askOfCompaction(hasBegun ? 0 : id, member.ring().epoch(), Repairs.ANSWER_TIMEOUT);
            if (hasBegun && state.id() != id) {
                throw new IOException("it was restarted meanwhile, or another command has had it compact");
            }
            hasBegun = state.id() == id;
            if (hasBegun && !state.isRunning()) {
                if (!state.problem().isEmpty()) {
                    throw new IOException(state.problem());
                }
                say(node.name() + " is compacted");
                return;
            }
            TimeUnit.MILLISECONDS.sleep(Repairs.POLL_INTERVAL_MS);
        }
        throw new IOException("it has not ended within " + LONGEST_COMPACTION.toHours() + " hours: see its log");
    }

    private static CommandFailure failure(final String cause) {
        return new CommandFailure(
                ExitCode.FAILED,
                cause + System.lineSeparator()
                        + "Dead values may be left. The command needs all members: fix that, and run it again");
    }

    private void say(final String line) {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }
}
