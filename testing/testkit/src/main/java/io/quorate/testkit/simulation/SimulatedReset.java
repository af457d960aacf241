package io.quorate.testkit.simulation;

import io.quorate.node.internal.ClockResetStep;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.reset.ClockReset;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.testkit.check.AtomicOperation;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.version.Version;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@code quorate cluster reset-clock}, which may be killed between any two calls, or lose a node amid one. Threads: the simulation thread. */
final class SimulatedReset {

    private static final int CALLS_PER_KILL = 30;
    private static final int MAX_KILLS = 3;
    private static final double SHORTEST_PAUSE_NS = 1e4;
    private static final double LONGEST_PAUSE_NS = 3e8;

    private final SimulatedWorld world;
    private final SimulatedCluster cluster;
    private final SeededRandom random;
    private final Map<String, Version> formerVersions = new TreeMap<>();
    private int killsLeft = MAX_KILLS;

    SimulatedReset(final SimulatedWorld world, final SimulatedCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        this.random = world.random("reset");
    }

    long futureCount() {
        try {
            return newCommand().survey().getCount();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Repeats the command until it succeeds. */
    void run() {
        while (true) {
            cluster.runUntil(
                    "all members vote amid a reset", SimulatedCluster.STEP_TIMEOUT_NS, cluster::doAllMembersVote);
            try {
                newCommand().run();
                return;
            } catch (final InterruptedIOException killed) {
                killsLeft--;
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A value with the version that it had before the reset. */
    AtomicOperation.Seen asBefore(final AtomicOperation.Seen seen) {
        return new AtomicOperation.Seen(seen.value(), formerVersions.getOrDefault(seen.value(), seen.version()));
    }

    private ClockReset newCommand() {
        final List<SimulatedNode> members = cluster.members();
        return new ClockReset(
                cluster.snapshot(),
                members.stream().map(Called::new).toList(),
                members.get(0).clock()::wallMs,
                members.stream()
                        .mapToLong(member -> member.clusterHistory().clockReset())
                        .max()
                        .orElseThrow());
    }

    private final class Called implements ClockReset.Member {

        private final SimulatedNode member;
        private final String fingerprint;

        Called(final SimulatedNode member) {
            this.member = member;
            this.fingerprint = Objects.requireNonNull(member.ringState().fingerprintText());
        }

        @Override
        public byte @Nullable [] scan(final byte[] start, final List<PeerEntry> page) {
            return member.page(start, new byte[0], 1 + random.below(Byte.SIZE), page);
        }

        @Override
        public void apply(final ClockResetStep step) throws IOException {
            for (final PeerEntry record : step.records()) {
                final Envelope state = Envelope.decode(record.value());
                final Entry entry = state == null ? null : state.entry();
                if (entry != null) {
                    formerVersions.merge(
                            new String(entry.value(), StandardCharsets.US_ASCII),
                            entry.version(),
                            BinaryOperator.maxBy(Comparator.naturalOrder()));
                }
            }
            call(then -> step.applyTo(member.node(), member.epoch(), fingerprint, then));
        }

        private void call(final Consumer<Consumer<RecordImport.@Nullable Refusal>> request) throws IOException {
            final List<RecordImport.@Nullable Refusal> answers = new ArrayList<>();
            request.accept(answers::add);
            world.runUntil(world.nowNs() + (long) random.logUniform(SHORTEST_PAUSE_NS, LONGEST_PAUSE_NS));
            if (killsLeft > 0 && random.below(CALLS_PER_KILL) == 0) {
                if (cluster.snapshot().replicaCount() > 1 && random.below(2) == 0) {
                    member.restart(member.storage().folder(), SimulatedNode.Options.RIGHT, (long) LONGEST_PAUSE_NS);
                }
                throw new InterruptedIOException();
            }
            cluster.runUntil(
                    "a step of the reset has ended", SimulatedCluster.STEP_TIMEOUT_NS, () -> !answers.isEmpty());
            if (answers.get(0) != null) {
                throw new IOException(member.name() + ": " + answers);
            }
        }
    }
}
