package io.quorate.cli.internal.restore;

import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.StoreReader.DamageListener;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the nodes of a running cluster as copies. */
final class RunningCluster {

    static final String OPTION = "--from";

    private static final byte[] FIRST = new byte[0];
    private static final long VOTE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private RunningCluster() {}

    /**
     * Asks all members, and prints the state of each. Unreadable members are left out, and show up as missing coverage.
     *
     * @param writeQuorum chooses the W to assume, given what the nodes report
     */
    static Source read(
            final MemberFinder nodes,
            final Placements placements,
            final ToIntFunction<List<RingState>> writeQuorum,
            final Consumer<String> say) {
        final String option = nodes.option();
        final RingState state = nodes.ring();
        final RingSnapshot ring = placements.of(state, "the cluster of " + option);
        final List<Copy> copies = new ArrayList<>();
        final List<RingState> reportedRings = new ArrayList<>(List.of(state));

        final Map<String, MemberAnswer> answers = nodes.find(ring.nodes());
        boolean isRestoring = false;
        for (final NodeDescriptor member : ring.nodes()) {
            try {
                final MemberAnswer.Found found =
                        Objects.requireNonNull(answers.get(member.name())).orElseThrow();
                final RestoreCalls calls = found.calls();
                final RingState own = found.ring();
                reportedRings.add(own);
                requireVote(own, state);
                final ClusterFacts cluster = own.cluster();
                final RestoreCalls.Page first = calls.scan(FIRST, 1);
                isRestoring |= calls.isRestoring();
                final Copy copy = new Copy(
                        member.name(),
                        first.store().toString(),
                        new Copy.Origin(
                                member.name(),
                                cluster == null ? null : cluster.history(),
                                Placements.fingerprintOf(state),
                                ring,
                                true),
                        Copy.Age.LIVE,
                        new Scan(
                                member.name(),
                                calls,
                                new VoteWatch(member.name(), own.roster()),
                                nodes.timeout(),
                                ring.epoch()));
                if (lacksDataOf(own, own.epoch())) {
                    copy.limitToFormerRanges();
                }
                copies.add(copy);
                say.accept(member.name() + ": running node, epoch " + ring.epoch());
            } catch (final IOException e) {
                say.accept(member.name() + " is left out: " + e.getMessage());
            }
        }
        copies.removeIf(copy -> isReplaced(copy.name(), reportedRings));
        if (copies.isEmpty()) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, "no node of " + option + " can be read");
        }
        if (isRestoring) {
            // One member's word counts for all: a member that was rebuilt meanwhile lacks the same keys, but has no
            // mark.
            copies.replaceAll(Copy::asIncomplete);
        }
        return new Source(copies, writeQuorum.applyAsInt(reportedRings));
    }

    /** Whether a cluster that {@link #read} has returned lacks keys because a restore into it has not ended. */
    static boolean isBeingRestored(final Source cluster) {
        return cluster.copies().stream().anyMatch(copy -> !copy.origin().isComplete());
    }

    /**
     * Returns the lowest W that any node reports, if it is below the default. A higher one may just be derived from N,
     * and not be used by any client.
     */
    static OptionalInt lowWriteQuorumOf(final List<RingState> states) {
        return writeQuorumsOf(states)
                .filter(quorum -> quorum < SourceOptions.DEFAULT_WRITE_QUORUM)
                .min();
    }

    private static IntStream writeQuorumsOf(final List<RingState> states) {
        return states.stream()
                .mapToInt(state -> {
                    final ClusterFacts cluster = state.cluster();
                    return cluster == null ? 0 : cluster.safeWriteQuorum();
                })
                .filter(quorum -> quorum > 0);
    }

    private static void requireVote(final RingState own, final RingState cluster) throws IOException {
        if (own.epoch() != cluster.epoch()
                || !String.valueOf(own.fingerprintText()).equals(cluster.fingerprintText())) {
            throw new IOException("it serves another ring, of epoch " + own.epoch());
        }
        final Roster roster = own.roster();
        if ((roster != null && roster.standing() != Standing.VOTES) || lacksDataOf(own, own.epoch() - 1)) {
            throw new IOException("it lacks keys");
        }
    }

    /** Whether another node knows of a later store or start of this member. Clients do not count such a process either. */
    private static boolean isReplaced(final String member, final List<RingState> reported) {
        return reported.stream()
                .filter(ring -> member.equals(ring.selfName()))
                .flatMap(ring -> storesOf(member, ring))
                .anyMatch(own -> reported.stream()
                        .flatMap(ring -> storesOf(member, ring))
                        .anyMatch(known -> known.isLaterThan(own)));
    }

    private static Stream<StoreRecord> storesOf(final String member, final RingState ring) {
        return Stream.ofNullable(ring.roster())
                .flatMap(roster -> roster.stores().stream())
                .filter(store -> store.member().equals(member));
    }

    /** Only during a change of members can a node vote without the data of its ring. */
    private static boolean lacksDataOf(final RingState own, final long epoch) {
        final Roster roster = own.roster();
        return roster != null && !own.former().isEmpty() && roster.completeEpoch() < epoch;
    }

    /** The records of a node, page by page. */
    static final class Scan implements Records {
        private final String member;
        private final RestoreCalls calls;
        private final VoteWatch vote;
        private final Duration timeout;
        private final long epoch;

        private final Queue<PeerEntry> page = new ArrayDeque<>();
        private byte @Nullable [] next;

        Scan(
                final String member,
                final RestoreCalls calls,
                final VoteWatch vote,
                final Duration timeout,
                final long epoch) {
            this.member = member;
            this.calls = calls;
            this.vote = vote;
            this.timeout = timeout;
            this.epoch = epoch;
        }

        @Override
        public void seek(final byte[] position, final DamageListener listener) {
            page.clear();
            next = position;
        }

        @Override
        public @Nullable PeerEntry next() throws IOException {
            for (byte[] start = next; page.isEmpty() && start != null; start = next) {
                final RestoreCalls.Page read;
                try {
                    read = readWithVote(start);
                } catch (final IOException e) {
                    throw new IOException(
                            member + " cannot be read (if it stays so, stop it: the others may be enough): "
                                    + e.getMessage(),
                            e);
                }
                if (read.ringEpoch() != epoch) {
                    throw new IOException("the members of the cluster have changed meanwhile");
                }
                page.addAll(read.records());
                next = read.next();
            }
            return page.poll();
        }

        private RestoreCalls.Page readWithVote(final byte[] start) throws IOException {
            final long endNs = System.nanoTime() + timeout.toNanos();
            // After a restart, even a node that votes needs a second try.
            for (int tries = 0; tries < 2 || System.nanoTime() - endNs < 0; tries++) {
                final RestoreCalls.Page read = calls.scan(start, 0);
                if (vote.hasVotedSinceLastLook(calls.ring().roster())) {
                    return read;
                }
                LockSupport.parkNanos(VOTE_POLL_NS);
            }
            throw new IOException("it has lost its vote");
        }

        @Override
        public RestoreCalls.Description describe() throws IOException {
            return calls.describe();
        }
    }
}
