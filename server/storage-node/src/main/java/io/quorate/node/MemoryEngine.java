package io.quorate.node;

import io.quorate.node.StorageEngine.Visitor;
import io.quorate.node.internal.memory.Capacity;
import io.quorate.node.internal.memory.KeyBatch;
import io.quorate.node.internal.memory.KeyTable;
import io.quorate.node.internal.memory.MemoryEntry;
import io.quorate.ring.AtomicNames;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory {@link StorageEngine} on the heap. Its data is lost when the process ends.
 *
 * <p><b>Threads.</b> Thread-safe. Answers on the calling thread. Reads take no lock; writes of the same key exclude
 * each other while they compare and copy. No method waits for anything longer than the copy of one value.
 *
 * <p><b>Units.</b> Bytes as {@link #usedBytes()} counts them: the key, the space for its value, and
 * {@value #ENTRY_OVERHEAD_BYTES} of overhead per key.
 *
 * <p><b>Allocation.</b> None for reads, or for writes that fit into the space of the key's previous value.
 *
 * <p><b>Errors.</b> A write that would exceed a limit fails as {@link ReplicaListener#OVERLOADED} and changes nothing.
 * Overwrites that need no more space always succeed.
 *
 * <p><b>Guarantee.</b> Reads are never torn: they see one whole version. A write is acknowledged at once, and is not
 * durable.
 *
 * <p><b>Ownership.</b> Copies all bytes.
 */
public final class MemoryEngine implements StorageEngine {
    /** Overhead per key, in bytes: its objects and its slots in table and index. */
    public static final int ENTRY_OVERHEAD_BYTES = MemoryEntry.OVERHEAD_BYTES;

    /*
     * Point lookups use striped open-addressing tables. They need no key object, and their hash is keyed with random
     * bits of this instance, so attackers cannot choose colliding keys. Scans need order, and sorting a snapshot for
     * each page would make a full scan quadratic. So a skip list orders the same entries. It shares their arrays and
     * costs one node of about 40 bytes per key, which ENTRY_OVERHEAD_BYTES includes. It changes only when a key is
     * first seen or dropped, under the monitor of its stripe.
     */
    private static final int STRIPES = 64;

    private final KeyTable[] stripes = new KeyTable[STRIPES];
    private final ConcurrentNavigableMap<byte[], MemoryEntry> index =
            new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
    private final Capacity capacity;
    private final KeyHash ringHash;
    private final KeyHash hash;
    private final StoreFacts facts = new MemoryFacts();
    private final long incarnationHigh;
    private final long incarnationLow;
    private volatile boolean mayHaveAtomicKeys;

    /**
     * Creates an empty store for the default ring, which may use half of the heap.
     *
     * @param env provides random bits for the store's UUID
     */
    public MemoryEngine(final Env env) {
        this(env, RingConfig.DEFAULT.hash());
    }

    /**
     * Creates an empty store that may use half of the heap.
     *
     * @param env provides random bits for the store's UUID
     * @param ringHash the hash that places keys on the ring, which is the order of scans
     */
    public MemoryEngine(final Env env, final KeyHash ringHash) {
        this(env, ringHash, Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 2);
    }

    /**
     * Creates an empty store with limits, for a ring with the default hash.
     *
     * @param env source of the store's identity
     * @param maxEntriesCount largest number of keys, tombstones included, 1 or more
     * @param maxBytes largest size in bytes, as {@link #usedBytes()} counts it, 1 or more
     * @deprecated use {@link #MemoryEngine(Env, KeyHash, long, long)}, which also takes the ring's hash
     */
    @Deprecated
    public MemoryEngine(final Env env, final long maxEntriesCount, final long maxBytes) {
        this(env, RingConfig.DEFAULT.hash(), maxEntriesCount, maxBytes);
    }

    /**
     * Creates an empty store with limits.
     *
     * @param env provides random bits for the store's UUID
     * @param ringHash the hash that places keys on the ring, which is the order of scans
     * @param maxEntriesCount largest number of keys, tombstones included, 1 or more
     * @param maxBytes largest size in bytes, as {@link #usedBytes()} counts it, 1 or more
     */
    public MemoryEngine(final Env env, final KeyHash ringHash, final long maxEntriesCount, final long maxBytes) {
        this.ringHash = ringHash;
        this.capacity = new Capacity(maxEntriesCount, maxBytes);
        this.hash = KeyHash.keyed(ByteBuffer.allocate(KeyHash.KEY_BYTES)
                .putLong(env.random())
                .putLong(env.random())
                .array());
        // Clients see the incarnation. It is derived from the hash key by a one-way hash, so it does not reveal the
        // key.
        this.incarnationHigh = (hash.hash(new byte[] {1}, 0, 1) & ~0xF000L) | 0x4000L;
        this.incarnationLow = (hash.hash(new byte[] {2}, 0, 1) & ~(0b11L << 62)) | (0b10L << 62);
        for (int i = 0; i < STRIPES; i++) {
            stripes[i] = new KeyTable();
        }
    }

    @Override
    public long incarnationHigh() {
        return incarnationHigh;
    }

    @Override
    public long incarnationLow() {
        return incarnationLow;
    }

    @Override
    public StoreFacts facts() {
        return facts;
    }

    @Override
    public void read(final ReplicaRequest request, final NodeReply reply) {
        final byte[] key = arrayWithKey(request, reply);
        final int offset = keyOffset(request);
        final int length = request.keyLength();
        final long keyHash = hashOf(key, offset, request, reply);
        final MemoryEntry entry = stripe(keyHash).find(slotHash(keyHash), key, offset, length);
        if (entry == null) {
            reply.setHeld(ReplicaReply.ABSENT, 0, 0);
        } else {
            entry.read(reply, request.kind() == ReplicaRequest.READ);
        }
        reply.complete();
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        final byte[] key = arrayWithKey(request, reply);
        final int offset = keyOffset(request);
        final int length = request.keyLength();
        final long keyHash = hashOf(key, offset, request, reply);
        final KeyTable stripe = stripe(keyHash);
        final MemoryEntry present = stripe.find(slotHash(keyHash), key, offset, length);
        if ((request.flags() & FLAG_FORGET) != 0) {
            drop(stripe, present, request, reply);
        } else if (present == null && StorageEngine.refusesLateValue(request.flags(), ReplicaReply.ABSENT, true)) {
            reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, MAY_BE_DELETED);
        } else if (present == null) {
            if (!mayHaveAtomicKeys && AtomicNames.isReserved(key, offset, length)) {
                mayHaveAtomicKeys = true;
            }
            storeNew(stripe, slotHash(keyHash), request, reply);
        } else {
            overwrite(stripe, present, request, reply);
        }
    }

    @Override
    public boolean mayHaveAtomicKeys() {
        return mayHaveAtomicKeys;
    }

    @Override
    public byte @Nullable [] scan(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final Visitor visitor) {
        if (limitCount < 1) {
            throw new IllegalArgumentException("limitCount=" + limitCount + " must be 1 or more");
        }
        final NodeReply shown = new NodeReply();
        int visited = 0;
        for (final Map.Entry<byte[], MemoryEntry> at :
                index.tailMap(start, true).entrySet()) {
            final byte[] place = at.getKey();
            if (end.length > 0 && Arrays.compareUnsigned(place, end) >= 0) {
                return null;
            }
            if (visited == limitCount) {
                return place.clone();
            }
            shown.clear();
            at.getValue().read(shown, wantValues);
            if (shown.result() == ReplicaReply.ABSENT) {
                continue;
            }
            if (!visitor.visit(RingPlace.keyOf(place), shown)) {
                return place.clone();
            }
            visited++;
        }
        return null;
    }

    @Override
    public long entryCount() {
        return capacity.entryCount();
    }

    @Override
    public long usedBytes() {
        return capacity.usedBytes();
    }

    /** Does nothing: the garbage collector frees the memory once the engine is unreachable. */
    @Override
    public void close() {}

    /**
     * A lookup is a chain of cache misses: slot, entry, arrays. These short loops take each step for all keys, so that
     * the misses overlap (group prefetching).
     */
    void prefetch(final KeyBatch keys) {
        final int count = keys.hashAll(hash);
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += stripe(keys.hash(i)).prefetchEntry(slotHash(keys.hash(i)));
        }
        for (int i = 0; i < count; i++) {
            sum += stripe(keys.hash(i)).prefetchArrays(slotHash(keys.hash(i)), keys.needsValue(i));
        }
        keys.keep(sum);
    }

    private long hashOf(final byte[] key, final int offset, final ReplicaRequest request, final NodeReply reply) {
        final NodeFrame frame = reply.openFrame();
        if (frame != null) {
            final int index = frame.keys().advanceTo(request);
            if (index >= 0) {
                return frame.keys().hash(index);
            }
        }
        return hash.hash(key, offset, request.keyLength());
    }

    private void drop(
            final KeyTable stripe,
            final @Nullable MemoryEntry entry,
            final ReplicaRequest request,
            final NodeReply reply) {
        reply.setHeld(ReplicaReply.KEPT_NEWER, 0, 0);
        synchronized (stripe) {
            if (entry != null && entry.drop(request, reply, capacity)) {
                stripe.remove(entry);
                index.remove(entry.place());
            }
        }
        reply.complete();
    }

    private void overwrite(
            final KeyTable stripe, final MemoryEntry entry, final ReplicaRequest request, final NodeReply reply) {
        if (entry.store(request, reply, capacity)) {
            reply.complete();
        } else if ((request.flags() & FLAG_IF_HELD) != 0) {
            reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, MAY_BE_DELETED);
        } else if (entry.isDropped()) {
            storeNew(stripe, entry.hash(), request, reply);
        } else {
            capacity.refuse(reply);
        }
    }

    /** Stores a key that was absent when the caller looked. */
    private void storeNew(
            final KeyTable stripe, final int slotHash, final ReplicaRequest request, final NodeReply reply) {
        final byte[] key = copyOfKey(request, reply);
        final int length = request.keyLength();
        final byte[] place = RingPlace.of(ringHash.hash(key, 0, length), key, length);
        final MemoryEntry added = new MemoryEntry(slotHash, place, request);
        final MemoryEntry present;
        final boolean fits;
        synchronized (stripe) {
            present = stripe.find(slotHash, key, 0, length);
            fits = present == null && capacity.tryAddEntry(added.usedBytes());
            if (fits) {
                add(stripe, added);
            }
        }
        if (present != null) {
            overwrite(stripe, present, request, reply);
        } else if (fits) {
            // Report the request's version, not the entry's: another thread may have overwritten it already.
            final boolean isPurge = MemoryEntry.isPurge(request);
            reply.setHeld(ReplicaReply.STORED, isPurge ? 0 : request.timestamp(), isPurge ? 0 : request.writerId());
            reply.setPrevious(ReplicaReply.ABSENT, 0, 0);
            reply.complete();
        } else {
            capacity.refuse(reply);
        }
    }

    /** Adds an entry to both table and index, or to neither if the heap is exhausted. */
    private void add(final KeyTable stripe, final MemoryEntry added) {
        boolean done = false;
        try {
            stripe.ensureCapacity();
            index.put(added.place(), added);
            stripe.add(added);
            done = true;
        } finally {
            if (!done) {
                capacity.removeEntry(added.usedBytes());
            }
        }
    }

    private KeyTable stripe(final long keyHash) {
        return stripes[(int) keyHash & (STRIPES - 1)];
    }

    /** The lower bits choose the stripe, so the upper bits choose the slot in its table. */
    private static int slotHash(final long keyHash) {
        return (int) (keyHash >>> Integer.SIZE);
    }

    /** The request's own array if it has one. Hashing and comparing then need only one implementation. */
    @SuppressWarnings("ByteBufferBackingArray") // keyOffset adds the array's offset
    private static byte[] arrayWithKey(final ReplicaRequest request, final NodeReply reply) {
        return request.bytes().hasArray() ? request.bytes().array() : copyOfKey(request, reply);
    }

    /** Where the key starts in {@link #arrayWithKey}. */
    private static int keyOffset(final ReplicaRequest request) {
        return request.bytes().hasArray() ? request.bytes().arrayOffset() + request.keyOffset() : 0;
    }

    private static byte[] copyOfKey(final ReplicaRequest request, final NodeReply reply) {
        final byte[] key = reply.keyScratch(request.keyLength());
        request.bytes().get(request.keyOffset(), key, 0, request.keyLength());
        return key;
    }
}
