package io.quorate.load.internal.check;

import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.ValueStamp;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The result of a read, and what it is compared with; reused. Threads: one. */
final class Reading {

    /** The start of a {@link ValueStamp}, which names the run. */
    private static final int RUN_BYTES = 5;

    private final ValueStamp stamp = new ValueStamp();
    private final byte[] start = new byte[RUN_BYTES];
    private final byte[] sample = new byte[ValueStamp.BYTES];
    private @Nullable PlannedOperation operation;
    private boolean stamped;
    private int length;
    private long acknowledged;
    private long timestamp;
    private long writerId;
    private boolean hidden;
    private boolean behind;

    /** Reads a value. */
    void take(final @Nullable PlannedOperation by, final ByteBuffer source, final int offset, final int newLength) {
        operation = by;
        length = newLength;
        stamped = stamp.read(source, offset, newLength);
        if (!stamped) {
            Arrays.fill(start, (byte) 0);
            source.get(offset, start, 0, Math.min(start.length, newLength));
        }
    }

    /** Whether a value without a valid stamp still begins like those of a run. */
    boolean isDamagedValueOf(final int run) {
        stamp.write(sample, sample.length, run, 0, 0);
        return Arrays.equals(start, 0, start.length, sample, 0, start.length);
    }

    /** Whether this result belongs to the given read. The call consumes it, so a second call returns false. */
    boolean isOf(final PlannedOperation by) {
        final boolean isOf = operation == by;
        operation = null;
        return isOf;
    }

    /** Sets the version reported by the operation that ends next on this thread. */
    void version(final long newTimestamp, final long newWriterId, final boolean isHidden) {
        timestamp = newTimestamp;
        writerId = newWriterId;
        hidden = isHidden;
        behind = false;
    }

    void markBehind() {
        behind = true;
    }

    /** Whether a write lost against another one of this run. */
    boolean isBehind() {
        return behind;
    }

    /** First half of the version, 0 if unknown. */
    long timestamp() {
        return timestamp;
    }

    /** Second half of the version. */
    long writerId() {
        return writerId;
    }

    /** Whether a write lost against another writer's. */
    boolean isHidden() {
        return hidden;
    }

    boolean isStamped() {
        return stamped;
    }

    boolean isTooShort() {
        return length < ValueStamp.BYTES;
    }

    ValueStamp stamp() {
        return stamp;
    }

    /** The time by which the write of the returned value had been acknowledged. */
    long acknowledged() {
        return acknowledged;
    }

    void acknowledged(final long newAcknowledged) {
        acknowledged = newAcknowledged;
    }
}
