package io.quorate.load.internal.workload;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What the documents of one run hold. A document is a stamped value whose write id is its revision: the number of times that this run
 * has written it. So what an earlier run has left, or may still write, has the revision 0, and a run need not learn anything first.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only in updates.
 */
public final class Documents {

    /** The revision that a preload writes. */
    public static final long PRELOADED = 1;

    /** In place of a revision: this run has written the value, but not these bytes, or not to this key. */
    public static final long CORRUPT = -1;

    private static final ThreadLocal<ValueStamp> STAMPS = ThreadLocal.withInitial(ValueStamp::new);

    private final int runNumber;

    Documents(final int runNumber) {
        this.runNumber = runNumber;
    }

    /** {@return the revision of a value that the key with this index holds, or {@link #CORRUPT}} */
    public long revisionOf(final int key, final ByteBuffer source, final int offset, final int length) {
        final ValueStamp stamp = STAMPS.get();
        final boolean isWhole = stamp.read(source, offset, length);
        if (length < ValueStamp.BYTES || !stamp.beginsAsOf(runNumber)) {
            return 0;
        }
        if (!isWhole || stamp.keyIndex() != key) {
            return CORRUPT;
        }
        return stamp.writeId() < 0 ? PRELOADED : stamp.writeId();
    }

    /** {@return whether a value is a document of any run} */
    public static boolean isWhole(final ByteBuffer source, final int offset, final int length) {
        return length >= ValueStamp.BYTES && STAMPS.get().read(source, offset, length);
    }

    /** {@return the revision that an update writes after the one that it has found} */
    public static long after(final long revision) {
        return Math.max(0, revision) + 1;
    }

    /** The function of an update. It has a copy of the planned value, since a target may call it long after the send. */
    UnaryOperator<byte @Nullable []> changeOf(final PlannedOperation update) {
        final byte[] planned = Arrays.copyOf(update.value(), update.valueLength());
        final int key = update.keyIndex();
        return present -> {
            final long revision = present == null ? 0 : revisionOf(key, ByteBuffer.wrap(present), 0, present.length);
            final byte[] next = planned.clone();
            stamp(next, next.length, key, after(revision));
            return next;
        };
    }

    /** Stamps the value of a planned operation. */
    public void stamp(final PlannedOperation operation, final int key, final long revision) {
        stamp(operation.value(), operation.valueLength(), key, revision);
    }

    private void stamp(final byte[] value, final int length, final int key, final long revision) {
        STAMPS.get().write(value, length, runNumber, revision, key);
    }
}
