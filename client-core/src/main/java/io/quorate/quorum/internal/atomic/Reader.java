package io.quorate.quorum.internal.atomic;

import io.quorate.transport.ReplicaRequest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A get of an atomic key. It reads states and promises, and disturbs no writer.
 *
 * <ol>
 *   <li>If a majority has the same state and no promise above it, that state is chosen: one round trip.
 *   <li>Otherwise the get writes the highest state back, under its own version. With a majority it is chosen.
 *   <li>If a higher promise forbids that, a writer is at work. The get waits, and reads again.
 *   <li>At last it takes part in a round of the {@link Proposer}. So does a get that finds an expired value: only a write
 *       completes an expiry, so that no client sees the value again, whatever its clock says.
 * </ol>
 */
public final class Reader implements KeyMachine {

    private static final int MAX_READS = 3;
    private static final int MAX_PAUSE_ROUND_TRIPS = 4;

    private @Nullable Proposal get;
    private @Nullable Phase phase;

    /** What the last read has found. */
    private PhaseResult.@Nullable Answered found;

    private int readCount;
    private long pausedUntilNs;

    public Reader(final Proposal get) {
        this.get = get;
    }

    @Override
    public void proceed(final KeyEffects out) {
        final Proposal open = get;
        if (open == null || phase != null) {
            return;
        }
        if (out.nowNs() - open.deadlineNs >= 0) {
            get = null;
            out.fail(open, KeyEffects.Reason.DEADLINE, null);
        } else if (readCount == MAX_READS) {
            get = null;
            out.propose(open);
        } else if (readCount > 0 && out.nowNs() - pausedUntilNs < 0) {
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
            } else {
                pause(out);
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
        } else if (read.promise().compareTo(read.version()) <= 0) {
            begin(Phase.accept(read.version(), read.state()), open, out);
        } else {
            pause(out);
        }
    }

    private void answer(final Proposal open, final PhaseResult.Answered chosen, final KeyEffects out) {
        get = null;
        final byte[] bytes = chosen.state();
        final Envelope state = bytes == null ? Envelope.empty(chosen.version()) : Envelope.decode(bytes);
        if (state == null) {
            out.fail(open, KeyEffects.Reason.UNREADABLE, null);
            return;
        }
        final Entry entry = state.entry();
        if (entry != null && entry.expiresAtMs() <= chosen.clocks().earliestMs(out.nowNs(), out.wallMs())) {
            out.propose(open);
        } else {
            out.succeed(open, new Verdict(false, entry, entry, state.lineage(), null));
        }
    }

    private void begin(final Phase next, final Proposal open, final KeyEffects out) {
        phase = next;
        out.begin(next, open.deadlineNs);
    }

    private void pause(final KeyEffects out) {
        readCount++;
        pausedUntilNs = out.nowNs() + Math.floorMod(out.random(), MAX_PAUSE_ROUND_TRIPS * out.roundTripNs());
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
    public boolean isIdle() {
        return get == null;
    }
}
