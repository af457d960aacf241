package io.quorate.node;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.quorate.node.StorageEngine.Visitor;
import io.quorate.node.internal.MemoryFacts;
import io.quorate.node.internal.WriteOutcome;
import io.quorate.node.internal.memory.Capacity;
import io.quorate.node.internal.memory.HashedKey;
import io.quorate.node.internal.memory.KeyBatch;
import io.quorate.node.internal.memory.Lookup;
import io.quorate.node.internal.memory.PurgedVersions;
import io.quorate.node.internal.memory.Segment;
import io.quorate.node.internal.memory.Segments;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory {@link StorageEngine} on the heap. Its data is lost when the process ends.
 *
 * <p><b>Threads.</b> Thread-safe. Answers on the calling thread. Reads take no lock unless they meet a write. Writes of
 * nearby keys exclude each other. No wait grows with the size of the store.
 *
 * <p><b>Units.</b> Bytes as {@link #usedBytes()} counts them: keys, values, {@value #ENTRY_OVERHEAD_BYTES} of overhead
 * per key, and 4 KiB for every few hundred keys. A value that is deleted or shrinks gives its space back at once.
 *
 * <p><b>Allocation.</b> Only the store's own growth. Records are bytes in large arrays, not objects.
 *
 * <p><b>Errors.</b> A write that would exceed a limit fails as {@link ReplicaListener#OVERLOADED} and changes no record.
 * Overwrites that need no more space always succeed. The last sixteenth of a limit of 1 MiB or more is the {@link Reserve}.
 *
 * <p><b>Guarantee.</b> Reads are never torn: they see one whole version. A write is acknowledged at once, and is not
 * durable.
 *
 * <p><b>Ownership.</b> Copies all bytes.
 */
public final class MemoryEngine implements StorageEngine {
    /** Overhead per key, in bytes: its header, its padding, and its share of the index. */
    public static final int ENTRY_OVERHEAD_BYTES = 56;

    /** The rest is for requests, scans and the collector. */
    private static final int DEFAULT_HEAP_PERCENT = 55;

    /** What a store under the segment's lock has come to. Answers are sent after the lock is released. */
    private enum Written {
        DONE,
        FULL,
        TOO_OLD,
        SPLIT_FIRST
    }

    private final Segments segments;
    private final PurgedVersions purged = new PurgedVersions();
    private final Capacity capacity;
    private final KeyHash ringHash;
    private final Hasher64 hash;
    private final StoreFacts facts = new MemoryFacts();
    private final @Nullable HashTree tree;
    private final long incarnationHigh;
    private final long incarnationLow;
    private volatile boolean mayHaveAtomicKeys;

    /**
     * Creates an empty store for the default ring, which may use {@link #defaultMaxBytes()}.
     *
     * @param env provides random bits for the store's UUID
     */
    public MemoryEngine(final Env env) {
        this(env, RingConfig.DEFAULT.hash());
    }

    /**
     * Creates an empty store that may use {@link #defaultMaxBytes()}.
     *
     * @param env provides random bits for the store's UUID
     * @param ringHash the hash that places keys on the ring, which is the order of scans
     */
    public MemoryEngine(final Env env, final KeyHash ringHash) {
        this(env, ringHash, Integer.MAX_VALUE, defaultMaxBytes());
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
        this(env, ringHash, maxEntriesCount, maxBytes, null);
    }

    private MemoryEngine(
            final Env env,
            final KeyHash ringHash,
            final long maxEntriesCount,
            final long maxBytes,
            final @Nullable HashTree tree) {
        this.tree = tree;
        this.ringHash = ringHash;
        this.capacity = new Capacity(maxEntriesCount, maxBytes);
        final KeyHash secret = KeyHash.keyed(ByteBuffer.allocate(KeyHash.KEY_BYTES)
                .putLong(env.random())
                .putLong(env.random())
                .array());
        // Clients see the incarnation. It is derived from the hash key by a one-way hash, so it does not reveal the
        // key.
        this.incarnationHigh = (secret.hash(new byte[] {1}, 0, 1) & ~0xF000L) | 0x4000L;
        this.incarnationLow = (secret.hash(new byte[] {2}, 0, 1) & ~(0b11L << 62)) | (0b10L << 62);
        // A universal hash: nobody who lacks its seeds can choose keys that collide. It is faster than SipHash.
        this.hash = Hashing.polymurHash2_0(0, secret.hash(new byte[] {3}, 0, 1), secret.hash(new byte[] {4}, 0, 1));
        this.segments = new Segments(capacity);
    }

    /**
     * Creates an empty store that keeps a {@link HashTree}, with which replicas compare it without reading all keys. The tree takes
     * 2 MiB beside the limit.
     *
     * @param env provides random bits for the store's UUID
     * @param ringHash the hash that places keys on the ring, which is the order of scans
     * @param maxBytes largest size in bytes, as {@link #usedBytes()} counts it, 1 or more
     * @return the store
     * @since 0.9.0
     */
    public static MemoryEngine withHashTree(final Env env, final KeyHash ringHash, final long maxBytes) {
        return new MemoryEngine(env, ringHash, Integer.MAX_VALUE, maxBytes, new HashTree());
    }

    /** {@return the limit of a store that is given none: 55% of the heap} */
    public static long defaultMaxBytes() {
        return Runtime.getRuntime().maxMemory() / 100 * DEFAULT_HEAP_PERCENT;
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
        read(keyOf(request, reply), request.kind() == ReplicaRequest.READ, reply);
        reply.complete();
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        final Lookup key = keyOf(request, reply);
        final NodeFrame frame = reply.openFrame();
        if (frame != null) {
            frame.keys().noteStore();
        }
        Written written;
        do {
            final Segment segment = segments.lockToWrite(key);
            try {
                written = store(segment, key, request, reply);
                if (written == Written.SPLIT_FIRST && !segments.trySplit(segment, reply.reserve())) {
                    written = Written.FULL;
                }
            } finally {
                segments.endWrite(segment, bytesOf(request, request.valueLength()));
            }
        } while (written == Written.SPLIT_FIRST);
        if (written == Written.DONE) {
            reply.complete();
        } else if (written == Written.FULL) {
            capacity.refuse(reply);
        } else {
            reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, MAY_BE_DELETED);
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
        if (isOneKey(start, end)) {
            final Lookup key = shown.lookup().aimAt(start, Long.BYTES, start.length - Long.BYTES, ringHash, hash);
            read(key, wantValues, shown);
            return shown.result() == ReplicaReply.ABSENT || visitor.visit(key.copyOfKey(), shown)
                    ? null
                    : start.clone();
        }
        int visited = 0;
        final HashedKey to = end.length == 0 ? null : HashedKey.ofPlace(end);
        final List<HashedKey> keys = new ArrayList<>();
        for (HashedKey from = HashedKey.ofPlace(start); from != null; ) {
            from = segments.listKeys(from, to, keys);
            // Without a lock, since the visitor may be slow, or write to this store.
            for (final HashedKey key : keys) {
                if (visited == limitCount) {
                    return key.place();
                }
                shown.clear();
                read(shown.lookup().aimAt(key), wantValues, shown);
                if (shown.result() != ReplicaReply.ABSENT) {
                    if (!visitor.visit(key.copyOfKey(), shown)) {
                        return key.place();
                    }
                    visited++;
                }
            }
        }
        return null;
    }

    /** Repairs look single keys up by such scans, which need not go through a segment. */
    private boolean isOneKey(final byte[] start, final byte[] end) {
        return start.length > Long.BYTES
                && end.length == start.length + 1
                && end[start.length] == 0
                && Arrays.mismatch(start, end) == start.length
                && RingPlace.tokenOf(start) == ringHash.hash(start, Long.BYTES, start.length - Long.BYTES);
    }

    @Override
    public @Nullable HashTree hashTree() {
        return tree;
    }

    @Override
    public long entryCount() {
        return capacity.entryCount();
    }

    @Override
    public long usedBytes() {
        return capacity.usedBytes();
    }

    @Override
    public long allowedBytes() {
        return capacity.limitWith(Reserve.NONE);
    }

    @Override
    public long tombstoneCount() {
        return capacity.tombstoneCount();
    }

    /** Does nothing: the garbage collector frees the memory once the engine is unreachable. */
    @Override
    public void close() {}

    /** What it really holds, gaps and free pages included. For tests. */
    long heldBytes() {
        return segments.heldBytes();
    }

    void prefetch(final KeyBatch keys) {
        final int count = keys.hashAll(ringHash, hash);
        if (tree != null && keys.takeHasStored()) {
            // The atomic update of a leaf would wait for its cache miss alone.
            int sum = 0;
            for (int i = 0; i < count; i++) {
                sum += tree.prefetch(keys.token(i));
            }
            keys.keep(sum);
        }
        segments.prefetch(keys, count);
    }

    // ---- reads

    private void read(final Lookup key, final boolean wantValue, final NodeReply reply) {
        if (!tryReadWithoutLock(key, wantValue, reply)) {
            reply.clear();
            final Segment segment = segments.lockToRead(key);
            try {
                segment.find(key);
                setValue(segment, key, wantValue, reply);
            } finally {
                segment.lock.tryUnlockRead();
            }
        }
        setHeld(key, key.state(), reply);
    }

    private boolean tryReadWithoutLock(final Lookup key, final boolean wantValue, final NodeReply reply) {
        final Segment segment = segments.guess(key);
        final long stamp = segment.lock.tryOptimisticRead();
        try {
            segment.find(key);
            // Also before the copy, since a wrong length could allocate gigabytes.
            if (!segment.covers(key) || !segment.lock.validate(stamp)) {
                return false;
            }
            setValue(segment, key, wantValue, reply);
            return segment.lock.validate(stamp);
        } catch (final IndexOutOfBoundsException metAWriter) {
            return false;
        }
    }

    private static void setHeld(final Lookup key, final int result, final NodeReply reply) {
        reply.setHeld(result, key.timestamp(), key.writerId());
    }

    private static void setValue(
            final Segment segment, final Lookup key, final boolean isWanted, final NodeReply reply) {
        if (isWanted && key.valueLength() > 0 && !segment.records.trySetValue(key, reply)) {
            segment.records.copyValue(key, reply.spaceForValue(key.valueLength()));
        }
    }

    // ---- writes, under the segment's lock

    private Written store(
            final Segment segment, final Lookup key, final ReplicaRequest request, final NodeReply reply) {
        segment.find(key);
        final WriteOutcome outcome = WriteOutcome.of(
                heededFlagsOf(request),
                request.timestamp(),
                request.writerId(),
                purged.contains(key, request),
                key.state(),
                key.timestamp(),
                key.writerId());
        return switch (outcome) {
            case REPLACE -> replace(segment, key, request, reply);
            case EQUAL -> keep(segment, ReplicaReply.EQUAL, key, request, reply);
            case KEEP -> keep(segment, ReplicaReply.KEPT_NEWER, key, request, reply);
            case TOO_LATE -> Written.TOO_OLD;
            case FORGET -> forget(segment, key, request, reply);
            case PURGE_HELD -> purge(segment, true, key, request, reply);
            case PURGE_OTHER -> purge(segment, false, key, request, reply);
        };
    }

    /** This engine ignores {@link #FLAG_REDATE}, as it may, and takes a purge however late it is. */
    private static int heededFlagsOf(final ReplicaRequest request) {
        final int flags = request.flags() & ~FLAG_REDATE;
        return (flags & ReplicaRequest.FLAG_PURGE) == 0 ? flags : flags & ~FLAG_IF_HELD;
    }

    private Written replace(
            final Segment segment, final Lookup key, final ReplicaRequest request, final NodeReply reply) {
        if ((!key.hasRecord() || request.valueLength() > key.valueLength()) && segment.isFull()) {
            return Written.SPLIT_FIRST;
        }
        setPrevious(segment, key, request, reply);
        reply.setHeld(ReplicaReply.STORED, request.timestamp(), request.writerId());
        final boolean isTombstone = (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) != 0;
        return put(segment, key, isTombstone ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE, request, reply.reserve());
    }

    private static Written keep(
            final Segment segment,
            final int result,
            final Lookup key,
            final ReplicaRequest request,
            final NodeReply reply) {
        if ((request.flags() & FLAG_FORGET) == 0) {
            setPrevious(segment, key, request, reply);
        }
        setHeld(key, result, reply);
        return Written.DONE;
    }

    private static void setPrevious(
            final Segment segment, final Lookup key, final ReplicaRequest request, final NodeReply reply) {
        reply.setPrevious(key.state(), key.timestamp(), key.writerId());
        setValue(segment, key, (request.flags() & ReplicaRequest.FLAG_WANT_PREVIOUS) != 0, reply);
    }

    private Written forget(
            final Segment segment, final Lookup key, final ReplicaRequest request, final NodeReply reply) {
        final int held = key.state();
        capacity.add(-1, -(bytesOf(request, key.valueLength()) + purged.forget(key)));
        segment.remove(key);
        capacity.countTombstones(held, ReplicaReply.ABSENT);
        updateTree(key, ReplicaReply.ABSENT, request);
        reply.setHeld(ReplicaReply.STORED, 0, 0);
        return Written.DONE;
    }

    /** Purges a version, and makes sure that it is never accepted again. */
    private Written purge(
            final Segment segment,
            final boolean isHeld,
            final Lookup key,
            final ReplicaRequest request,
            final NodeReply reply) {
        if (!key.hasRecord() && segment.isFull()) {
            return Written.SPLIT_FIRST;
        }
        final boolean isKnown = purged.contains(key, request);
        final long neededBytes = PurgedVersions.BYTES_EACH + (key.hasRecord() ? 0 : bytesOf(request, 0));
        if (!isKnown && !isHeld && capacity.usedBytes() > capacity.maxBytes() - neededBytes) {
            return Written.FULL;
        }
        if (!key.hasRecord()) {
            // A record without a version makes the key count towards the limits.
            reply.setPrevious(ReplicaReply.ABSENT, 0, 0);
            if (put(segment, key, ReplicaReply.ABSENT, request, Reserve.ALL) == Written.FULL) {
                return Written.FULL;
            }
        }
        if (!isKnown) {
            purged.add(key, request);
            capacity.add(0, PurgedVersions.BYTES_EACH);
        }
        final Written written = isHeld ? put(segment, key, ReplicaReply.ABSENT, request, Reserve.ALL) : Written.DONE;
        segment.find(key);
        setHeld(key, ReplicaReply.STORED, reply);
        return written;
    }

    private Written put(
            final Segment segment,
            final Lookup key,
            final int state,
            final ReplicaRequest request,
            final Reserve reserve) {
        final int valueLength = state == ReplicaReply.VALUE ? request.valueLength() : 0;
        final int entries = key.hasRecord() ? 0 : 1;
        final long bytes = entries == 1 ? bytesOf(request, valueLength) : (long) valueLength - key.valueLength();
        if (!capacity.tryAdd(entries, bytes, reserve)) {
            return Written.FULL;
        }
        if (entries == 1
                && !mayHaveAtomicKeys
                && AtomicNames.isReserved(request.bytes(), request.keyOffset(), request.keyLength())) {
            mayHaveAtomicKeys = true;
        }
        try {
            segment.put(key, state, valueLength, request);
            capacity.countTombstones(key.state(), state);
            updateTree(key, state, request);
            return Written.DONE;
        } catch (final Throwable fault) {
            capacity.add(-entries, -bytes);
            throw fault;
        }
    }

    /** The lookup still has what the key held before. */
    private void updateTree(final Lookup key, final int state, final ReplicaRequest request) {
        if (tree != null) {
            final long token = key.token();
            tree.toggle(
                    token,
                    HashTree.digestOf(token, key.state(), key.timestamp(), key.writerId())
                            ^ HashTree.digestOf(token, state, request.timestamp(), request.writerId()));
        }
    }

    private static long bytesOf(final ReplicaRequest request, final int valueLength) {
        return (long) ENTRY_OVERHEAD_BYTES + request.keyLength() + valueLength;
    }

    // ---- keys

    private Lookup keyOf(final ReplicaRequest request, final NodeReply reply) {
        final NodeFrame frame = reply.openFrame();
        if (frame != null) {
            final int index = frame.keys().advanceTo(request);
            if (index >= 0) {
                return frame.keys().key(index);
            }
        }
        return reply.lookup()
                .aimAt(arrayWithKey(request, reply), keyOffset(request), request.keyLength(), ringHash, hash);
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
