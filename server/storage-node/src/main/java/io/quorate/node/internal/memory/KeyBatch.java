package io.quorate.node.internal.memory;

import com.dynatrace.hash4j.hashing.Hasher64;
import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the next few requests, with their hashes. It keeps no values: each request reads its record when it is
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
    final long[] tokens = new long[CAPACITY];
    final int[] hashes = new int[CAPACITY];

    // What a prefetch has found. They are numbers, since a reference write can cost a memory fence.
    final long[] layouts = new long[CAPACITY];
    final int[] pages = new int[CAPACITY];
    final int[] positions = new int[CAPACITY];
    final int[] sizes = new int[CAPACITY];

    private final Lookup lookup = new Lookup();

    private @Nullable ByteBuffer bytes;
    private int count;
    private int hashedCount;

    private int next;
    private int arrayOffset;

    @SuppressWarnings("UnusedVariable") // see keep
    private int loaded;

    public void reset(final @Nullable ByteBuffer newBytes) {
        if (newBytes == null) {
            lookup.clear();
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
    public int hashAll(final KeyHash ringHash, final Hasher64 secretHash) {
        final ByteBuffer source = bytes;
        if (source != null && count > 1) {
            final byte[] array = source.array();
            arrayOffset = source.arrayOffset();
            for (int i = 0; i < count; i++) {
                layouts[i] = Segment.NO_LAYOUT;
                tokens[i] = ringHash.hash(array, arrayOffset + offsets[i], lengths[i]);
                hashes[i] = HashIndex.hashFor(
                        tokens[i], secretHash.hashBytesToInt(array, arrayOffset + offsets[i], lengths[i]));
            }
            hashedCount = count;
            lookup.bytes = array;
        }
        return hashedCount;
    }

    /** Stores the sum of a prefetch's loads, since the compiler would drop loads that nothing uses. */
    public void keep(final int sum) {
        loaded = sum;
    }

    /** Valid until the next call. */
    public Lookup key(final int index) {
        lookup.wrap(lookup.bytes, arrayOffset + offsets[index], lengths[index], tokens[index], hashes[index]);
        lookup.layout = layouts[index];
        lookup.position = positions[index];
        lookup.page = pages[index];
        return lookup;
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
