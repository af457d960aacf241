package io.quorate.load.internal.engine;

import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.target.Outcome;
import java.nio.ByteBuffer;

/**
 * Checks a target's answers under load.
 *
 * <p><b>Threads.</b> Thread-safe: the pacers begin requests, and threads of the target end them. For one request the calls come in order:
 * {@link #begin}, perhaps {@link #onValue}, {@link #onEnd}. A request that never ends has no {@code onEnd}.
 *
 * <p><b>Units.</b> Nanoseconds of one clock. <b>Allocation.</b> None, except for what it reports.
 */
public interface OperationCheck {

    /** Checks nothing. */
    OperationCheck NONE = new OperationCheck() {
        @Override
        public long begin(final PlannedOperation operation, final long nowNs) {
            return 0;
        }

        @Override
        public void onEnd(
                final PlannedOperation operation, final long token, final Outcome outcome, final long nowNs) {}
    };

    /**
     * A request is about to be sent; {@link PlannedOperation#action()} is what it does.
     *
     * @param operation the operation that it belongs to
     * @param nowNs a time before the send
     * @return what the other methods are given for this request; of a compare-and-set, the number that it expects
     */
    long begin(PlannedOperation operation, long nowNs);

    /** {@return whether the write of a value that has begun may be sent} It must not wait. If not, it ends as unsent. */
    default boolean admitsPut(final PlannedOperation operation) {
        return true;
    }

    /**
     * A get has found a value, or an update has replaced one.
     *
     * @param operation as in {@link #begin}
     * @param token what {@link #begin} returned
     * @param source holds the value, during the call only
     * @param length how many bytes it has
     */
    default void onValue(
            final PlannedOperation operation,
            final long token,
            final ByteBuffer source,
            final int offset,
            final int length) {}

    /**
     * A get or a write has told its version, see {@link io.quorate.target.Target.Completion#onVersion}.
     *
     * @param operation as in {@link #begin}
     * @param timestamp first half of the version
     * @param isHidden whether a write lost against another writer's
     */
    default void onVersion(
            final PlannedOperation operation, final long timestamp, final long writerId, final boolean isHidden) {}

    /**
     * An operation on a counter has its result, see {@link io.quorate.target.Target.Completion#onCounter}.
     *
     * @param operation as in {@link #begin}
     * @param token what {@link #begin} returned
     * @param number what the counter has after it
     * @param isChanged whether it has added 1
     * @param nowNs a time after its result was known
     */
    default void onCounter(
            final PlannedOperation operation,
            final long token,
            final long number,
            final boolean isChanged,
            final long nowNs) {}

    /**
     * A request has ended.
     *
     * @param operation as in {@link #begin}
     * @param token what {@link #begin} returned
     * @param outcome how; {@link Outcome#ABSENT} of a get that found nothing
     * @param nowNs a time after the end
     */
    void onEnd(PlannedOperation operation, long token, Outcome outcome, long nowNs);

    /** A try to take a lock has its result. Returns whether to free the lock at once. */
    default boolean onLock(
            final PlannedOperation operation, final long token, final boolean isAcquired, final long nowNs) {
        return isAcquired;
    }

    /** A create has its result, see {@link io.quorate.target.Target.Completion#onPutIfAbsent}. */
    default void onCreate(
            final PlannedOperation operation, final long token, final boolean isWinner, final long nowNs) {}
}
