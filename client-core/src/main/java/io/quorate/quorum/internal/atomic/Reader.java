package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaRequest;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A get of an atomic key. It reads states and promises, and disturbs no writer.
 *
 * <ol>
 *   <li>If a majority has the same state and no promise above it, that state is chosen: one round trip.
 *   <li>Otherwise the get writes the highest state back, under its own version. With a majority it is chosen.
 *   <li>If a higher promise forbids that, a writer is at work. The get waits, and reads again.
 *   <li>Only if that writer's round stands still, or if the value has expired, does the get take part in a round of the
 *       {@link Proposer}. If it loses that, somebody else is at work, and it comes back here.
 *   <li>For a client that may not write, the nodes write the expiry as they serve its read. If they are a moment behind it, the get reads again.
 * </ol>
 */
public final class Reader implements KeyMachine {

    /** How often a get that may not write reads an expired value within its timeout. */
    private static final int LEAST_READS = 8;

    /** Null until it has met a writer. */
    private @Nullable OpenRound round;

    private @Nullable Proposal get;
    private @Nullable Phase phase;

    /** What the last read has found. */
    private PhaseResult.@Nullable Answered found;

    private boolean isPaused;
    private long pausedUntilNs;

    @Override
    public void add(final Proposal proposal) {
        get = proposal;
    }

    @Override
    public void clear() {
        phase = null;
        found = null;
        round = null;
        isPaused = false;
    }

    @Override
    public void proceed(final KeyEffects out) {
        final Proposal open = get;
        if (open == null || phase != null) {
            return;
        }
        if (out.nowNs() - open.deadlineNs >= 0) {
            get = null;
            out.fail(open, KeyEffects.Reason.DEADLINE, open.refusedRound);
        } else if (isPaused && out.nowNs() - pausedUntilNs < 0) {
            out.wakeAt(pausedUntilNs - open.deadlineNs < 0 ? pausedUntilNs : open.deadlineNs);
        } else {
            begin(Phase.READ, open, out);
        }
    }

    @Override
    public void onResult(final PhaseResult result, final KeyEffects out) {
        final Proposal open = get;
        final Phase ended = phase;
        phase = null;
        if (open == null || ended == null) {
            return;
        }
        if (ended.kind() == ReplicaRequest.ACCEPT) {
            // A client that may not write can still hope that the next read finds the state chosen.
            if (result instanceof PhaseResult.Answered written && written.isWon()) {
                answer(open, Objects.requireNonNull(found), out);
            } else if (result instanceof PhaseResult.Answered refused
                    && refused.isBelowFloor()
                    && (ended.state() != null || round != null)) {
                // No writer is at work, and only a new ballot can complete so old a state. Replicas without a value
                // store a tombstone all the same, so that gets one more read.
                help(open, refused, out);
            } else {
                awaitWriter(open, out);
            }
        } else if (result instanceof PhaseResult.Answered read) {
            onRead(open, read, out);
        } else if (result instanceof PhaseResult.Failed failed) {
            get = null;
            out.fail(open, KeyEffects.Reason.REPLICAS, failed.error());
        }
    }

    private void onRead(final Proposal open, final PhaseResult.Answered read, final KeyEffects out) {
        found = read;
        if (read.isWon()) {
            answer(open, read, out);
        } else if (!read.showsOpenRound() || (round == null && isOfShortSet(read))) {
            begin(Phase.accept(read.version(), read.state()), open, out);
        } else {
            awaitWriter(open, out);
        }
    }

    /** Such a state is written back even below a promise. Full replicas that have no record of the key would refuse a round. */
    private static boolean isOfShortSet(final PhaseResult.Answered read) {
        final byte[] state = read.state();
        return state != null && AtomicStates.isOfShortSet(state, read.version().timestamp());
    }

    private void answer(final Proposal open, final PhaseResult.Answered chosen, final KeyEffects out) {
        get = null;
        final Found state = Found.of(chosen, out);
        if (state == null) {
            out.fail(open, KeyEffects.Reason.UNREADABLE, null);
        } else if (state.hasExpired() && open.refusedRound != null) {
            get = open;
            isPaused = true;
            // As long again as the value is overdue, since a node that has not expired it by now may never do so.
            final long overdueNs =
                    TimeUnit.MILLISECONDS.toNanos(state.nowMs() - state.state().expiresAtMs());
            pausedUntilNs =
                    out.nowNs() + Math.max(out.roundTripNs(), Math.min(overdueNs, open.timeoutNs / LEAST_READS));
        } else if (state.hasExpired()) {
            help(open, chosen, out);
        } else {
            final Entry entry = state.state().entry();
            out.succeed(open, new Verdict(false, entry, entry, state, null));
        }
    }

    private void help(final Proposal open, final PhaseResult.Answered read, final KeyEffects out) {
        if (open.refusedRound != null && read.state() == null && !read.showsOpenRound()) {
            // Some node has written the expiry, and the others do so by their own clocks.
            isPaused = true;
            pausedUntilNs = out.nowNs() + open.timeoutNs / LEAST_READS;
            return;
        }
        get = null;
        open.outbidTimestamp = read.outbidTimestamp();
        if (open.refusedRound == null) {
            out.propose(open);
        } else {
            out.fail(open, KeyEffects.Reason.REPLICAS, open.refusedRound);
        }
    }

    private void begin(final Phase next, final Proposal open, final KeyEffects out) {
        phase = next;
        out.begin(next, open.deadlineNs);
    }

    private void awaitWriter(final Proposal open, final KeyEffects out) {
        final PhaseResult.Answered read = Objects.requireNonNull(found);
        final boolean hasMetWriter = round != null;
        round = Objects.requireNonNullElseGet(round, OpenRound::new);
        round.observe(read, out);
        if (round.isAbandoned(open.timeoutNs, out)) {
            help(open, read, out);
        } else if (hasMetWriter) {
            // An accept follows its prepare after one round trip, so only the third read needs a pause.
            isPaused = true;
            pausedUntilNs = out.nowNs() + Math.floorMod(out.random(), Math.max(out.roundTripNs(), round.ageNs() / 2));
        }
    }

    @Override
    public void drop(final Proposal proposal) {
        get = null;
    }

    @Override
    public List<Proposal> waiting() {
        return get == null ? List.of() : List.of(get);
    }

    @Override
    public @Nullable Proposal oldest() {
        return get;
    }

    @Override
    public boolean isIdle() {
        return get == null;
    }
}
