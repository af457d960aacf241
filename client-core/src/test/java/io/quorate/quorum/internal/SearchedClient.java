package io.quorate.quorum.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Ballots;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.KeyEffects;
import io.quorate.quorum.internal.atomic.KeyMachine;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.quorum.internal.atomic.Proposer;
import io.quorate.quorum.internal.atomic.Reader;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A client of {@link AtomicSearchTest} at one point of its life: the real machines after some phase results. It never
 * changes. Its successors are computed once, by running new machines through the same results.
 */
final class SearchedClient {

    /** What an operation was told: the counter after it, or that it is in doubt, or neither. */
    record Told(long number, boolean isInDoubt) {
        static final long NOTHING = -1;
        /** For a release: above the claim of 1, and below every increment of 10. */
        static final long RELEASED = 2;
    }

    /**
     * What a client does.
     *
     * @param writerId also how far its clock is ahead
     * @param operations what it runs, one after the other
     * @param maxPhases it gives up instead of beginning one more
     * @param meetsSets whether a set may leave it in doubt
     * @param queues whether it has met a queue already. Its phases count from its first queued prepare
     */
    record Role(int writerId, List<Change> operations, int maxPhases, boolean meetsSets, boolean queues) {

        Role(final int writerId, final List<Change> operations, final int maxPhases, final boolean meetsSets) {
            this(writerId, operations, maxPhases, meetsSets, false);
        }

        Role(final int writerId, final List<Change> operations, final int maxPhases) {
            this(writerId, operations, maxPhases, false);
        }

        /** Runs gets, or increments. */
        Role(final int writerId, final boolean reads, final int operationCount, final int maxPhases) {
            this(
                    writerId,
                    Collections.nCopies(
                            operationCount, reads ? Changes.GET : Changes.increment(deltaOf(writerId), Ttl.NONE)),
                    maxPhases);
        }

        private static long deltaOf(final int writerId) {
            return writerId == 1 ? 1 : 10;
        }

        /** What each of its operations adds: 1 for the first writer, 10 for the second. */
        long delta() {
            return operations.get(0).kind() == Change.Kind.GET ? 0 : deltaOf(writerId);
        }

        Role queueing() {
            return new Role(writerId, operations, maxPhases, meetsSets, true);
        }

        /** The same operations, with conditional prepares. */
        Role updating() {
            return new Role(
                    writerId,
                    operations.stream()
                            .map(change -> Changes.as(Change.Kind.UPDATING, change))
                            .toList(),
                    maxPhases);
        }
    }

    private static final long STEP_NS = 1_000;

    /** Operations are dated this late, so that they never time out, although one step outlasts their wait for an open round. */
    private static final long FAR_NS = Long.MAX_VALUE / 4;

    private static final long FIRST_TIMESTAMP = HybridLogicalClock.of(1_000_000, 0);

    final Role role;

    /** The ends of its operations so far. */
    final List<Told> told;

    /** The phase under way; null when it has ended. */
    final Phase phase;

    private final List<PhaseResult> results;
    private final Map<String, SearchedClient> successors = new HashMap<>();

    SearchedClient(final Role role) {
        this(role, List.of());
    }

    private SearchedClient(final Role role, final List<PhaseResult> results) {
        this.role = role;
        this.results = results;
        final Run run = new Run(role);
        run.settle();
        for (final PhaseResult result : results) {
            run.phase = null;
            run.machine.onResult(result, run);
            run.settle();
        }
        this.told = run.told;
        this.phase = run.phase;
    }

    SearchedClient after(final PhaseResult.Answered result) {
        final boolean isAccept = phase.kind() == ReplicaRequest.ACCEPT;
        // Only what a machine looks at, so that equal futures are searched once.
        final String key = result.isWon()
                ? isAccept ? "won" : "won " + result.kind() + result.version() + Arrays.toString(result.state())
                : phase.kind() == ReplicaRequest.READ_PAIR
                        ? result.promise().compareTo(result.version()) <= 0
                                ? result.version() + Arrays.toString(result.state())
                                : "later " + result.promise()
                                        + (role.operations().get(0).kind() == Change.Kind.BLIND ? result.version() : "")
                        : "lost " + result.outbidTimestamp() + result.showsOpenRound();
        return successors.computeIfAbsent(
                key,
                none -> new SearchedClient(
                        role, Stream.concat(results.stream(), Stream.of(result)).toList()));
    }

    private static final class Run implements KeyEffects {
        private final Role role;
        private final Proposer proposer = new Proposer();
        private final List<Told> told = new ArrayList<>();
        private KeyMachine machine = proposer;
        private Phase phase;
        private int phaseCount;
        private long lastTimestamp;
        private long nowNs;

        Run(final Role role) {
            this.role = role;
            this.lastTimestamp = FIRST_TIMESTAMP + role.writerId();
        }

        /** Runs until a phase is under way, or nothing is left to do. */
        void settle() {
            while (phase == null && told.size() < role.operations().size()) {
                final Change next = role.operations().get(told.size());
                if (machine.isIdle() && next.kind() == Change.Kind.GET) {
                    read(new Proposal(next, FAR_NS, STEP_NS));
                } else if (machine.isIdle()) {
                    machine = proposer;
                    proposer.add(new Proposal(next, FAR_NS, STEP_NS));
                }
                final List<Proposal> open = machine.waiting();
                if (phaseCount == role.maxPhases()) {
                    told.add(new Told(Told.NOTHING, !open.get(0).attempts().isEmpty()));
                    return;
                }
                // Past any pause.
                nowNs += STEP_NS;
                machine.proceed(this);
            }
        }

        @Override
        public void begin(final Phase next, final long deadlineNs) {
            phase = next;
            if (phaseCount > 0 || !role.queues() || next.kind() == ReplicaRequest.QUEUED_PREPARE) {
                phaseCount = Math.min(phaseCount + 1, role.maxPhases());
            }
        }

        @Override
        public void wakeAt(final long atNs) {}

        @Override
        public Version newBallot(final long aboveTimestamp) {
            lastTimestamp = Math.max(lastTimestamp, aboveTimestamp) + 1;
            return Ballots.of(lastTimestamp, (long) role.writerId() << Short.SIZE);
        }

        @Override
        public Version newEarlierBallot(final long aboveTimestamp, final long earlierNs) {
            throw new AssertionError("no operation lacks time");
        }

        @Override
        public Version newPreciseBallot() {
            return newBallot(0);
        }

        @Override
        public long startMsOfShortSet(final Version ballot) {
            return 0;
        }

        @Override
        public boolean isCurrentWriter(final Version ballot) {
            return true;
        }

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public long wallMs() {
            return HybridLogicalClock.wallMsOf(FIRST_TIMESTAMP);
        }

        @Override
        public long random() {
            return 0;
        }

        @Override
        public long roundTripNs() {
            // Rivals are remembered for some round trips.
            return role.queues() ? STEP_NS / 10 : 1;
        }

        @Override
        public void succeed(final Proposal proposal, final Verdict verdict) {
            if (role.operations().get(told.size()).kind() == Change.Kind.RELEASING) {
                told.add(new Told(Told.RELEASED, false));
                return;
            }
            told.add(new Told(
                    verdict.after() == null
                            ? 0
                            : Changes.numberOf(verdict.after().value()),
                    false));
        }

        @Override
        public void fail(final Proposal proposal, final Reason reason, final QuorateException error) {
            if (reason != Reason.OVERTAKEN || !role.meetsSets()) {
                throw new AssertionError("an operation has failed without cause: " + reason);
            }
            told.add(new Told(Told.NOTHING, true));
        }

        @Override
        public void propose(final Proposal get) {
            machine = proposer;
            proposer.add(get);
        }

        @Override
        public void read(final Proposal get) {
            machine = new Reader();
            machine.add(get);
        }

        @Override
        public void send(final Phase beside, final long deadlineNs) {
            // It changes no record, and a searched replica may decline any queued prepare.
            assertEquals(ReplicaRequest.WITHDRAW, beside.kind());
        }

        @Override
        public boolean hasQueue() {
            return role.queues();
        }

        @Override
        public boolean hadValue() {
            return false;
        }
    }
}
