package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.slot.Reserves;
import io.quorate.engine.internal.slot.SendWindow;
import io.quorate.engine.internal.slot.SendWindows;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Flight;
import io.quorate.engine.internal.window.KeySizes;
import io.quorate.engine.internal.window.Pressure;
import io.quorate.engine.internal.window.Progress;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.quorum.internal.OperationLimits;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The claim of a slot on the {@link SendWindow}: one permit for an operation, or one for each key of a chunk. A slot reuses it for all
 * its operations. An operation goes through these steps:
 *
 * <ol>
 *   <li>It {@linkplain #tryTake takes} its permits, or else {@linkplain #enqueue waits} until its {@link #turn} has come.
 *   <li>It is {@linkplain #onSent sent}, and {@linkplain #report reports} its end to the adaptive limit.
 *   <li>It {@linkplain #onSucceeded returns} its permits with its decision, or at the latest when it {@linkplain #release retires}.
 * </ol>
 *
 * <p><b>Threads.</b> The owner of the slot's shard. <b>Allocation.</b> None.
 */
final class Permit {

    /** What a waiting operation has to do now. */
    enum Turn {
        /** Fail at once, since an overload has left it too little time. */
        SHED,
        /** Send nothing, since its answer would come after its deadline. */
        TOO_LATE,
        /** Begin. */
        ADMITTED,
        /** Call {@link #keepWaiting}. */
        NOT_YET
    }

    private final SendWindows windows;
    private final SendWindow.Ticket smallTicket;
    private final SendWindow.Ticket largeTicket;
    private final Flight flight = new Flight();

    // Stored only if they change: with G1, a store of a reference into an old object costs a fence.
    private SendWindow window;
    private SendWindow.Ticket ticket;

    /** The permits that it holds, without those that its ticket holds. */
    private int count;

    private boolean hasTicket;
    private boolean isQueued;
    /** Whether it reached its shard too late to begin, which is no fault of the cluster. Only valid while it is queued. */
    private boolean cameLate;

    /** See {@link SendWindow#newTicket} for the callbacks. */
    Permit(final SendWindows windows, final Runnable onTurn, final BooleanSupplier isStuck) {
        this.windows = windows;
        this.smallTicket = windows.of(SizeClass.SMALL).newTicket(onTurn, isStuck);
        this.largeTicket = windows.of(SizeClass.LARGE).newTicket(onTurn, isStuck);
        this.window = windows.of(SizeClass.SMALL);
        this.ticket = smallTicket;
    }

    /** Chooses the window of a single operation. {@code writtenBytes} is 0 for a get. */
    void choose(final long keyHash, final long writtenBytes) {
        use(windows.of(windows.sizes().guess(keyHash, writtenBytes)));
        if (!isSmall()) {
            windows.onLargeBegun();
        }
    }

    private void use(final SendWindow chosen) {
        if (window != chosen) {
            window = chosen;
            ticket = isSmall() ? smallTicket : largeTicket;
        }
    }

    boolean isSmall() {
        return window == windows.of(SizeClass.SMALL);
    }

    long largeCount() {
        return windows.largeCount();
    }

    /** Whether its window is controlled, or is that of large values and gets only late answers. */
    boolean meetsFullLinks() {
        return pressure().isControlled() || (!isSmall() && pressure().isClusterBehind());
    }

    /** That of small values, so it contains no time for a transfer. */
    long baselineRttNs() {
        return windows.of(SizeClass.SMALL).pressure().baselineRttNs();
    }

    KeySizes sizes() {
        return windows.sizes();
    }

    Pressure pressure() {
        return window.pressure();
    }

    private AdaptiveLimit limit() {
        return window.limit();
    }

    // ---- before the operation is sent

    /** Whether an operation that reaches its shard now has too little time left to be sent. */
    static boolean isTooLate(final long nowNs, final long deadlineNs, final long timeoutNs) {
        return nowNs - OperationLimits.latestBeginNs(deadlineNs - timeoutNs, deadlineNs) > 0;
    }

    /** Takes the permit of a single operation, which its shard may have kept from the previous one. */
    boolean tryTake(final Reserves reserves, final @Nullable Progress progress, final long nowNs) {
        limit().beforeStart(1, 0, nowNs);
        if (progress != null) {
            count = window.tryEnter(progress) ? 1 : 0;
        } else {
            count = (isSmall() ? reserves.tryTakePermit() : window.tryEnter(1)) ? 1 : 0;
        }
        return count != 0;
    }

    void beforeChunk(final int keys, final long nowNs) {
        limit().beforeStart(keys, 0, nowNs);
    }

    /** Under overload, so large a chunk sends its keys one by one. */
    boolean exceedsWindow(final int keys) {
        return pressure().isControlled() && keys > limit().get();
    }

    /** Takes the permits of a chunk. */
    boolean tryTake(final int keys) {
        count = window.tryEnter(keys) ? keys : 0;
        return count != 0;
    }

    /** Marks an operation that has ended before it could ask for a permit. */
    void refuse() {
        isQueued = true;
        cameLate = false;
    }

    /** Prepares the wait of an operation that has no permits. {@link #keepWaiting} must follow. */
    void enqueue(
            final int keys,
            final long deadlineNs,
            final long timeoutNs,
            final @Nullable Progress progress,
            final long nowNs) {
        isQueued = true;
        hasTicket = true;
        cameLate = isTooLate(nowNs, deadlineNs, timeoutNs) && !pressure().isClusterBehind();
        ticket.describe(keys, deadlineNs, timeoutNs, progress);
    }

    /** Joins the window's queue, unless it is there. */
    void keepWaiting(final long nowNs) {
        ticket.join(nowNs);
    }

    Turn turn(final long nowNs) {
        if (ticket.isShed()) {
            return Turn.SHED;
        }
        if (ticket.isTooLate(nowNs)) {
            return Turn.TOO_LATE;
        }
        return ticket.isAdmitted() ? Turn.ADMITTED : Turn.NOT_YET;
    }

    long latestBeginNs() {
        return ticket.latestBeginNs();
    }

    /** Ends the wait. An operation that bypasses the window keeps its ticket, and so may still get a permit. */
    void endWait() {
        isQueued = false;
    }

    /** Takes the permits over from its admitted ticket, so that the keys of a chunk can leave one by one. */
    void keepAdmitted(final int keys) {
        ticket.keepPermits();
        hasTicket = false;
        count = keys;
    }

    /** Whether the operation has sent nothing, because it had to wait or was refused. */
    boolean isQueued() {
        return isQueued;
    }

    /** Whether it is queued because the cluster is behind. */
    boolean isHeldBack() {
        return isQueued && !cameLate;
    }

    // ---- while the operation is in flight

    void onSent(final int keys, final long timeoutNs, final long nowNs) {
        flight.begin(nowNs, timeoutNs, keys, window.inFlight());
    }

    /** The time that the store of a write needs after the read of its version; 0 without an overload, or if it costs no more than that read. */
    long storeNs(final long nowNs) {
        return isSmall() ? 0 : limit().nextPhaseNs(flight, nowNs);
    }

    /** A write has failed for lack of that time, so the overload lasts. */
    void onStoreShed(final long timeoutNs, final long nowNs) {
        limit().shedding().onFailure(timeoutNs, nowNs);
    }

    /** The read of a write's version may show distance before any write has ended. Comes before {@link #onVersionsRead}. */
    void reportVersionRead(final long nowNs) {
        limit().onPhaseEnd(flight, nowNs);
    }

    /** Ends the read of versions, so that the two round trips of a write do not pass for one that has met a queue. */
    void onVersionsRead(final long nowNs) {
        flight.endPhase(nowNs);
    }

    /** Continues a key that its chunk has sent. Only an undecided key still has a permit, which moves here. */
    void continueFrom(final Permit ofChunk, final boolean isUndecided, final long timeoutNs, final long sentNs) {
        isQueued = false;
        count = isUndecided ? 1 : 0;
        ofChunk.count -= count;
        flight.begin(sentNs, timeoutNs, 1, ofChunk.flight.inFlight());
    }

    /** Returns the permit of a key that its chunk does not send. */
    void releaseOne(final long nowNs) {
        count--;
        window.leave(1, nowNs);
    }

    int count() {
        return count;
    }

    /** Whether the limit needs a {@link #report} of this end. */
    boolean wantsReport(final long nowNs) {
        return !isQueued && limit().wantsEnd(nowNs);
    }

    void report(final AdaptiveLimit.End end, final int keys, final long nowNs) {
        flight.weight(keys);
        limit().onEnd(end, flight, nowNs);
    }

    // ---- the end

    /**
     * Under overload, the permit lasts until the last reply, provided that every replica is responsive. Otherwise the queue to the
     * slowest replica would grow unseen.
     */
    void onSucceeded(final Replicas replicas, final Reserves reserves, final long nowNs) {
        if (limit().hasMetQueue(flight, nowNs) && replicas.areAllResponsive(nowNs)) {
            window.admitWaiters(nowNs);
        } else {
            release(reserves, nowNs);
        }
    }

    /**
     * A chunk returns its permits with its decision, also under overload. It may hold the whole window, which one slow reply would
     * otherwise keep shut.
     */
    void onChunkDecided(final long nowNs) {
        release(null, nowNs);
    }

    /** Leaves the queue, or returns the permits. Does nothing if it has neither. A single permit may stay in the {@code reserves}. */
    void release(final @Nullable Reserves reserves, final long nowNs) {
        final int held = count;
        count = 0;
        if (held == 1 && reserves != null && isSmall()) {
            reserves.returnPermit(nowNs);
        } else if (held > 0) {
            window.leave(held, nowNs);
        } else if (hasTicket) {
            ticket.leave(nowNs);
        }
    }

    /** Prepares it for the slot's next operation. */
    void clear() {
        if (!isSmall()) {
            use(windows.of(SizeClass.SMALL));
        }
        hasTicket = false;
        isQueued = false;
    }
}
