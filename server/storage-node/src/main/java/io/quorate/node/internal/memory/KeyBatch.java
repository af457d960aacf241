package io.quorate.node.internal.memory;

import com.dynatrace.hash4j.hashing.Hasher64;
import io.quorate.ring.KeyHash;
import io.quorate.ring.internal.AtomicNames;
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

    /** An atomic key has two. */
    private static final int MAX_RECORDS = 2 * CAPACITY;

    /** The records of longer atomic keys are not fetched ahead. */
    private static final int MAX_ATOMIC_KEY_BYTES = 256;

    private static final byte[][] SUFFIXES = {AtomicNames.stateOf(new byte[0]), AtomicNames.promiseOf(new byte[0])};

    private final byte[] name = new byte[MAX_ATOMIC_KEY_BYTES + AtomicNames.SUFFIX_BYTES];
    private final int[] atomicOffsets = new int[CAPACITY];
    private final int[] atomicLengths = new int[CAPACITY];

    private final int[] offsets = new int[MAX_RECORDS];
    private final int[] lengths = new int[MAX_RECORDS];
    private final boolean[] needsValue = new boolean[MAX_RECORDS];
    final long[] tokens = new long[MAX_RECORDS];
    final int[] hashes = new int[MAX_RECORDS];

    // What a prefetch has found. They are numbers, since a reference write can cost a memory fence.
    final long[] layouts = new long[MAX_RECORDS];
    final int[] pages = new int[MAX_RECORDS];
    final int[] positions = new int[MAX_RECORDS];
    final int[] sizes = new int[MAX_RECORDS];

    private final Lookup lookup = new Lookup();

    private @Nullable ByteBuffer bytes;
    private int count;
    private int atomicCount;
    private int hashedCount;

    private boolean hasStored;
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
        atomicCount = 0;
        next = 0;
    }

    public void add(final int offset, final int length, final boolean withValue) {
        offsets[count] = offset;
        lengths[count] = length;
        needsValue[count++] = withValue;
    }

    /** Its records are only fetched. They are looked up by names that are not in the buffer. */
    public void addAtomic(final int offset, final int length) {
        if (length <= MAX_ATOMIC_KEY_BYTES) {
            atomicOffsets[atomicCount] = offset;
            atomicLengths[atomicCount++] = length;
        }
    }

    /** Hashes the keys, and returns the number of their records. A single key has nothing to overlap with, and counts as none. */
    public int hashAll(final KeyHash ringHash, final Hasher64 secretHash) {
        final ByteBuffer source = bytes;
        if (source != null && count + atomicCount > 1) {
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
            return hashAtomic(array, ringHash, secretHash);
        }
        return 0;
    }

    /** Like {@link #hashAll}, but gives a record only its token and {@link #lastByte}. */
    public int findTokens(final KeyHash ringHash) {
        final ByteBuffer source = bytes;
        if (source == null || count + atomicCount <= 1) {
            return 0;
        }
        final byte[] array = source.array();
        int record = 0;
        for (; record < count; record++) {
            final int at = source.arrayOffset() + offsets[record];
            tokens[record] = ringHash.hash(array, at, lengths[record]);
            hashes[record] = lengths[record] == 0 ? 0 : array[at + lengths[record] - 1];
        }
        for (int i = 0; i < atomicCount; i++) {
            final long token = ringHash.hash(array, source.arrayOffset() + atomicOffsets[i], atomicLengths[i]);
            for (final byte[] suffix : SUFFIXES) {
                tokens[record] = token;
                hashes[record++] = suffix[suffix.length - 1];
            }
        }
        return record;
    }

    /** Of a record's name, after {@link #findTokens}. */
    public byte lastByte(final int index) {
        return (byte) hashes[index];
    }

    private int hashAtomic(final byte[] array, final KeyHash ringHash, final Hasher64 secretHash) {
        int record = count;
        for (int i = 0; i < atomicCount; i++) {
            final int length = atomicLengths[i];
            System.arraycopy(array, arrayOffset + atomicOffsets[i], name, 0, length);
            final long token = ringHash.hash(name, 0, length);
            for (final byte[] suffix : SUFFIXES) {
                System.arraycopy(suffix, 0, name, length, AtomicNames.SUFFIX_BYTES);
                tokens[record] = token;
                needsValue[record] = true;
                hashes[record++] =
                        HashIndex.hashFor(token, secretHash.hashBytesToInt(name, 0, length + AtomicNames.SUFFIX_BYTES));
            }
        }
        return record;
    }

    /** Stores the sum of a prefetch's loads, since the compiler would drop loads that nothing uses. */
    public void keep(final int sum) {
        loaded = sum;
    }

    public void noteStore() {
        hasStored = true;
    }

    /** Whether a store has come since the last call. The next batch of a loop is probably like its last one. */
    public boolean takeHasStored() {
        final boolean had = hasStored;
        hasStored = false;
        return had;
    }

    public long token(final int index) {
        return tokens[index];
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
