package io.quorate.node.internal.memory;

import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the next few requests, with their hashes. It keeps no entries: each request looks its key up when it is
 * handled, and so sees every write before it.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None.
 */
public final class KeyBatch {
    /** More than a processor can fetch at once, and few enough for their records to stay in its cache. */
    public static final int CAPACITY = 32;

    private final int[] offsets = new int[CAPACITY];
    private final int[] lengths = new int[CAPACITY];
    private final boolean[] needsValue = new boolean[CAPACITY];
    private final HashedKey[] keys =
            Stream.generate(HashedKey::new).limit(CAPACITY).toArray(HashedKey[]::new);
    private @Nullable ByteBuffer bytes;
    private int count;
    private int hashedCount;

    /** So many keys may refer to an array, which an idle connection must not keep. */
    private int wrappedCount;

    private int next;

    @SuppressWarnings("UnusedVariable") // see keep
    private int loaded;

    public void reset(final @Nullable ByteBuffer newBytes) {
        if (newBytes == null) {
            for (; wrappedCount > 0; wrappedCount--) {
                keys[wrappedCount - 1].clear();
            }
        }
        bytes = newBytes;
        count = 0;
        hashedCount = 0;
        next = 0;
    }

    public void add(final int offset, final int length, final boolean withValue) {
        offsets[count] = offset;
        lengths[count] = length;
        needsValue[count++] = withValue;
    }

    /** Hashes the keys, and returns their number. A single key has nothing to overlap with, and counts as none. */
    public int hashAll(final KeyHash ringHash, final KeyHash secretHash) {
        final ByteBuffer source = bytes;
        if (source != null && count > 1) {
            for (int i = 0; i < count; i++) {
                keys[i].wrap(source.array(), source.arrayOffset() + offsets[i], lengths[i], ringHash, secretHash);
            }
            hashedCount = count;
            wrappedCount = Math.max(wrappedCount, count);
        }
        return hashedCount;
    }

    /** Stores the sum of a prefetch's loads, since the compiler would drop loads that nothing uses. */
    public void keep(final int sum) {
        loaded = sum;
    }

    public HashedKey key(final int index) {
        return keys[index];
    }

    public boolean needsValue(final int index) {
        return needsValue[index];
    }

    /** The index of a request's hashed key, or -1. Skips the keys of requests that never came to the engine. */
    @SuppressWarnings("ReferenceEquality") // equal buffers are not the same memory
    public int advanceTo(final ReplicaRequest request) {
        if (request.bytes() != bytes) {
            return -1;
        }
        final int offset = request.keyOffset();
        for (int i = next; i < hashedCount; i++) {
            if (offsets[i] == offset && lengths[i] == request.keyLength()) {
                next = i + 1;
                return i;
            }
        }
        return -1;
    }
}
