package io.quorate.engine.internal.operation;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A write that reads versions first, and the version that it then gets from {@link CallOrder}.
 *
 * <p><b>Threads.</b> While it is in a queue of {@link CallOrder}, that queue's lock guards it. <b>Allocation.</b> None; it is reused.
 */
final class PendingWrite {
    private static final byte[] NO_KEY = {};

    @Nullable
    PendingWrite previous;

    @Nullable
    PendingWrite next;

    /** Whether it is in a queue. */
    boolean isLinked;

    /** False once its own thread knows that it is in none. */
    boolean mayBeLinked;

    /** A timestamp of an earlier write of the key that the client's clock has not followed; otherwise 0. */
    long floor;

    long keyHash;
    private byte[] keyBytes = NO_KEY;
    private int keyOffset;
    private int keyLength;
    private long timestamp;
    private long writerId;

    /** Makes it a write without a version. */
    void clear() {
        timestamp = 0;
        floor = 0;
    }

    /** The key's bytes must not change until it has its version, and has left. */
    void key(final long hash, final byte[] bytes, final int offset, final int length) {
        keyHash = hash;
        // Stored only if it differs: with G1, a store into an old object costs a fence.
        if (keyBytes != bytes) {
            keyBytes = bytes;
        }
        keyOffset = offset;
        keyLength = length;
    }

    /** Lets go of a buffer that its slot has dropped. */
    void releaseKey(final int largestKeptBytes) {
        if (keyBytes.length > largestKeptBytes) {
            keyBytes = NO_KEY;
        }
    }

    boolean hasKeyOf(final PendingWrite other) {
        return keyHash == other.keyHash
                && Arrays.equals(
                        keyBytes,
                        keyOffset,
                        keyOffset + keyLength,
                        other.keyBytes,
                        other.keyOffset,
                        other.keyOffset + other.keyLength);
    }

    void version(final long newTimestamp, final long newWriterId) {
        timestamp = newTimestamp;
        writerId = newWriterId;
    }

    /** {@return 0 while it has no version} */
    long timestamp() {
        return timestamp;
    }

    long writerId() {
        return writerId;
    }
}
