package io.quorate.node;

import io.quorate.ring.StoreCondition;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/**
 * The storage of a {@link StorageNode}: a map from key to its highest version, in the order of the ring.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #read} and {@link #store} do not block, and may answer later on a thread of
 * the engine. {@link #scan} may block on disk I/O, so do not call it on threads that serve requests.
 *
 * <p><b>Units.</b> Keys are ordered as {@link RingPlace} says. Versions are compared unsigned, timestamp first.
 *
 * <p><b>Allocation.</b> In-memory engines allocate nothing in steady state for a {@link #read}, or for a {@link #store}
 * that needs no more space.
 *
 * <p><b>Errors.</b> An engine either answers or throws, never both.
 *
 * <p><b>Guarantee.</b> Compare-and-replace of one key is atomic. What {@link #read} returns is as durable as an
 * acknowledged {@link #store}: a crash that acknowledged writes survive cannot lose anything that was read, or visited
 * by a {@link #scan}. Tombstones are kept like values.
 */
public interface StorageEngine extends AutoCloseable {
    /**
     * Flag of a {@link #store} that only the node itself sets: the engine drops the key if it holds exactly this
     * version.
     */
    int FLAG_FORGET = 1 << 16;

    /**
     * Flag of a {@link #store} that only the node itself sets: the engine refuses it if the key is absent, or has an
     * older tombstone.
     */
    int FLAG_IF_HELD = 1 << 17;

    /**
     * Flag of a {@link #store} that only the node itself sets: it also replaces a higher version of the same writer. An engine may ignore it.
     * The node then drops that version first, so a crash in between loses the key.
     */
    int FLAG_REDATE = 1 << 18;

    /** The detail of a refusal because of {@link #FLAG_IF_HELD}. */
    String MAY_BE_DELETED = "the version is so old that the key may have been deleted since";

    /**
     * Whether an engine must refuse a write as {@link #MAY_BE_DELETED}: it has {@link #FLAG_IF_HELD}, and would give a
     * value to a key that has none. An older tombstone is no better than none, since it may have arrived late too.
     *
     * @param flags the flags of the request
     * @param heldState {@link ReplicaReply#VALUE}, {@link ReplicaReply#TOMBSTONE} or {@link ReplicaReply#ABSENT}
     * @param isNewer whether the request's version is higher than the one held; ignored for an absent key
     * @return true to refuse the write
     */
    static boolean refusesLateValue(final int flags, final int heldState, final boolean isNewer) {
        return (flags & FLAG_IF_HELD) != 0
                && (heldState == ReplicaReply.ABSENT || (heldState == ReplicaReply.TOMBSTONE && isNewer));
    }

    /**
     * Upper half of the store's UUID, which is drawn when the store is created and lives as long as its data.
     *
     * @return 64 bits; the two halves are never both 0
     */
    long incarnationHigh();

    /**
     * Lower half of the store's UUID.
     *
     * @return 64 bits; the two halves are never both 0
     */
    long incarnationLow();

    /**
     * What the store remembers besides its keys. An engine whose keys outlast the process must keep its facts just as long.
     *
     * @return the facts, the same object each time
     */
    StoreFacts facts();

    /**
     * Reads a key. Calls {@link NodeReply#setHeld}, sets the value unless the kind is
     * {@link ReplicaRequest#READ_VERSION}, then calls {@link NodeReply#complete}.
     *
     * @param request a {@link ReplicaRequest#READ} or {@link ReplicaRequest#READ_VERSION}, checked by the node; valid
     *     only during the call
     * @param reply takes the answer
     */
    void read(ReplicaRequest request, NodeReply reply);

    /**
     * Stores a version if it is newer than the one held. Calls {@link NodeReply#setHeld} and
     * {@link NodeReply#setPrevious}, sets the previous value if {@link ReplicaRequest#FLAG_WANT_PREVIOUS} is set, and
     * calls {@link NodeReply#complete} once the outcome is durable. Without space, it changes nothing and calls
     * {@link NodeReply#failAsFull}.
     *
     * <p>With {@link ReplicaRequest#FLAG_PURGE}, the engine drops the version if it holds it; the key is then absent
     * until the next write. Later writes of the purged version change nothing, as if they had lost against a newer one.
     *
     * <p>With {@link #FLAG_FORGET}, the engine drops the key completely if it holds the version, as if nothing had
     * ever been stored, and changes nothing otherwise. With {@link #FLAG_IF_HELD}, it fails the write as
     * {@link ReplicaListener#OVERLOADED} if {@link #refusesLateValue} says so.
     *
     * @param request a {@link ReplicaRequest#STORE} or {@link ReplicaRequest#REPAIR}, checked by the node; valid only
     *     during the call
     * @param reply takes the answer
     */
    void store(ReplicaRequest request, NodeReply reply);

    /**
     * Tells that the calling thread now passes several requests without a pause, and then calls {@link #endFrame}. The
     * engine may hold them back until then, to hand them to a thread of its own together.
     *
     * <p>Frames do not nest on one thread. Other threads have their own meanwhile, and requests also come outside any
     * frame. Must not block or throw.
     */
    default void beginFrame() {}

    /**
     * Whether stores wait for a disk, and take effect in the order of their calls: a read that follows the answer to one store finds every
     * successful store whose call had returned before that one began. Rivals for an atomic key then need one sync per turn, not two.
     *
     * @return false by default
     * @since 0.7.0
     */
    default boolean syncsInOrder() {
        return false;
    }

    /**
     * Ends what {@link #beginFrame} has begun on the calling thread, even if no request came or one has failed. Must
     * not block or throw.
     */
    default void endFrame() {}

    /**
     * Visits the keys of a range of the ring, in its order. Not a snapshot: it visits every version held throughout the
     * scan, and may or may not visit those stored meanwhile.
     *
     * @param start first {@link RingPlace} of the range, inclusive; empty for the lowest
     * @param end end of the range, exclusive; empty for no end
     * @param limitCount largest number of visits, 1 or more
     * @param wantValues whether visits include values
     * @param visitor receives the entries
     * @return start of the next page, or null at the end of the range
     */
    byte @Nullable [] scan(byte[] start, byte[] end, int limitCount, boolean wantValues, Visitor visitor);

    /**
     * The digests of all records, with which a repair need not scan them. The tree includes every acknowledged write.
     *
     * @return the tree; null if the engine keeps none, or has not built it yet
     */
    default @Nullable HashTree hashTree() {
        return null;
    }

    /**
     * Spares a store of plain keys the scan for expired values.
     *
     * @return false only if the store has no {@linkplain io.quorate.ring.internal.AtomicNames record of an atomic key}
     */
    default boolean mayHaveAtomicKeys() {
        return true;
    }

    /**
     * The number of keys, tombstones included.
     *
     * @return the count
     */
    long entryCount();

    /**
     * The space in use, as the engine's own limit counts it.
     *
     * @return bytes
     */
    long usedBytes();

    /**
     * The {@link #usedBytes} from which new data is refused. The {@link Reserve} lies beyond. Does not block.
     *
     * @return bytes; {@link Long#MAX_VALUE} if the engine knows no limit
     */
    default long allowedBytes() {
        return Long.MAX_VALUE;
    }

    /**
     * The faults that operators must see. Does not block, also while the disk hangs.
     *
     * @return {@link StoreCondition#SOUND} by default
     * @since 0.9.0
     */
    default StoreCondition condition() {
        return StoreCondition.SOUND;
    }

    /**
     * How full the cache of an engine on disk is.
     *
     * @return 0 to 1; NaN by default, for an engine without a cache
     * @since 0.10.0
     */
    default double cacheFill() {
        return Double.NaN;
    }

    /**
     * How many reads the cache of an engine on disk could not answer.
     *
     * @return the count since the start; 0 by default
     * @since 0.10.0
     */
    default long cacheMissCount() {
        return 0;
    }

    /**
     * How many of the {@link #entryCount} records are tombstones, the promises of atomic keys included. Does not block.
     *
     * @return the count; -1 if the engine has not counted them
     */
    default long tombstoneCount() {
        return -1;
    }

    /**
     * Releases all resources. Every acknowledged write is durable. No request may be in flight or follow. Idempotent.
     */
    @Override
    void close();

    /** Receives the entries of a {@link StorageEngine#scan}. */
    interface Visitor {
        /**
         * Visits one entry.
         *
         * @param key owned by the engine; valid only during the call, do not change it
         * @param entry {@link ReplicaReply#result()} is {@link ReplicaReply#VALUE} or {@link ReplicaReply#TOMBSTONE};
         *     valid only during the call
         * @return true to continue; false to stop before this entry, so that the next page starts with it
         */
        boolean visit(byte[] key, ReplicaReply entry);
    }
}
