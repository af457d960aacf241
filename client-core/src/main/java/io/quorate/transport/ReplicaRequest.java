package io.quorate.transport;

import java.nio.ByteBuffer;

/**
 * A request to one replica: a flyweight that the caller of {@link ReplicaConnection#send} owns and reuses.
 *
 * <p><b>Threads.</b> Valid only during {@code send}, on the calling thread.
 *
 * <p><b>Ownership.</b> Read {@link #bytes()} by absolute index only; ignore its position and limit.
 *
 * <p>New kinds may be added: a node answers an unknown kind with {@link ReplicaListener#REFUSED}.
 */
public interface ReplicaRequest {

    /** Reads the value and version of a key. */
    byte READ = 1;

    /** Reads only the version of a key. */
    byte READ_VERSION = 2;

    /** Stores a new version, sent by its writer. */
    byte STORE = 3;

    /** Stores a version from another writer: a get's write-back, or a read repair. */
    byte REPAIR = 4;

    /** Asks for the ring state. Has no key; {@link io.quorate.ring.RingStateCodec} decodes the reply's value. */
    byte RING_STATE = 5;

    /**
     * Stores the version as the promise of an atomic key, then reads its state with the value.
     *
     * <p>All three requests for atomic keys carry the user's key, from which the replica derives the names of its
     * records. They are answered with {@link ReplicaReply#STORED}. The reply's version is the promise, (0, 0) for none.
     * Its {@link ReplicaReply#previous() previous} state is the key's state. If that is absent, its timestamp is the
     * highest that the replica may have purged. A replica that finds a version too old answers with a higher promise.
     */
    byte PREPARE = 6;

    /** Stores the state of an atomic key, then reads its promise. Answered like {@link #PREPARE}, without a value. */
    byte ACCEPT = 7;

    /**
     * Reads the state of an atomic key with its value, then its promise. Answered like {@link #PREPARE}. Its version may have
     * a {@link PrepareCondition}.
     */
    byte READ_PAIR = 8;

    /**
     * A {@link #PREPARE} that the replica holds while another client's round is open. Sent only on a connection that
     * {@linkplain ReplicaConnection#carriesHeld carries it}. {@code proto/STREAM.md} has its fields.
     *
     * @since 0.7.0
     */
    byte QUEUED_PREPARE = 9;

    /**
     * Gives up the place or the turn of a {@link #QUEUED_PREPARE}. It stores nothing.
     *
     * @since 0.7.0
     */
    byte WITHDRAW = 10;

    /**
     * Asks which keys under a prefix have changed. The replica holds it until one has, or briefly. Sent only on a connection that
     * {@linkplain ReplicaConnection#carriesHeld carries it}. {@code proto/STREAM.md} has its fields.
     *
     * @since 0.7.0
     */
    byte CHANGES = 11;

    /**
     * Asks for a page of the keys under a prefix, in the order of the ring. It may wait behind other pages, and is sent only on a connection that
     * {@linkplain ReplicaConnection#carriesHeld carries it}. {@code proto/STREAM.md} has its fields.
     *
     * @since 0.10.0
     */
    byte SCAN = 12;

    /** Flag of a store: the value is a tombstone, {@link #valueLength()} is 0. */
    int FLAG_TOMBSTONE = 1;

    /** Flag of a store: the reply should contain the previous value. */
    int FLAG_WANT_PREVIOUS = 1 << 1;

    /**
     * Flag of a store: the node must discard this version and never accept it again; {@link #valueLength()} is 0. Only
     * for versions so far ahead of the node's clock that it would refuse them from a writer.
     */
    int FLAG_PURGE = 1 << 2;

    /** Flag of {@link #RING_STATE}: the state may include {@link io.quorate.ring.ClusterFacts}. A replica may ignore it. */
    int FLAG_WANT_CLUSTER = 1 << 3;

    /** Flag of {@link #RING_STATE}: the state may include {@link io.quorate.ring.NodeSpace}. A replica may ignore it. */
    int FLAG_WANT_SPACE = 1 << 4;

    /** Flag of {@link #RING_STATE}: the state may include {@link io.quorate.ring.NodeFeature}s. A replica may ignore it. */
    int FLAG_WANT_FEATURES = 1 << 5;

    /**
     * Flag of {@link #ACCEPT}: no prepare has come before. Sent only if all members have
     * {@link io.quorate.ring.NodeFeature#SHORT_SETS}. A replica may refuse it, and the client then prepares.
     */
    int FLAG_UNPREPARED = 1 << 6;

    /**
     * Flag of a request that writes an atomic key: it is for a cache. A replica without
     * {@linkplain io.quorate.ring.NodeSpace#takesCacheWrites() space for caches} answers {@link ReplicaListener#REFUSED} with
     * {@link ReplicaListener#CODE_OVERLOADED}. Not sent if a replica has told its ring without {@link io.quorate.ring.NodeFeature#CACHE_WRITES}.
     */
    int FLAG_CACHE = 1 << 7;

    /**
     * Flag of a prepare: if others queue for the key, its sender will too. Sent only where a {@link #QUEUED_PREPARE} may be.
     *
     * @since 0.7.0
     */
    int FLAG_TAKES_TURNS = 1 << 3;

    /**
     * Like {@link #FLAG_CACHE}, for the counter of a rate limiter, and with {@link io.quorate.ring.NodeFeature#LIMITER_WRITES}.
     *
     * @since 0.7.0
     */
    int FLAG_LIMITER = 1 << 4;

    /**
     * The kind of request.
     *
     * @return one of the kinds above
     */
    byte kind();

    /**
     * Options of the request.
     *
     * @return a set of {@code FLAG_} bits
     */
    int flags();

    /**
     * The epoch of the ring that placed this key.
     *
     * @return epoch, 0 if the sender has none (older servers, probes before the ring is known)
     */
    long ringEpoch();

    /**
     * The number of the replica's {@link io.quorate.ring.Roster}, as the replica has told it. A replica refuses any other number, because the
     * sender may count on a store that has been lost. A copy of a request must keep it.
     *
     * @return the number, 0 if the sender has none
     */
    default int roster() {
        return 0;
    }

    /**
     * First half of the version to store.
     *
     * @return hybrid logical timestamp, 0 for reads without a {@link PrepareCondition}
     */
    long timestamp();

    /**
     * Second half of the version to store; for a {@link #REPAIR} the id of the original writer.
     *
     * @return writer id; for reads the id of the reading client
     */
    long writerId();

    /**
     * Identifies the operation; the same for all its sends.
     *
     * @return request id
     */
    long requestId();

    /**
     * The buffer with key and value.
     *
     * @return a buffer for absolute access
     */
    ByteBuffer bytes();

    /**
     * Offset of the key.
     *
     * @return index in {@link #bytes()}
     */
    int keyOffset();

    /**
     * Length of the key.
     *
     * @return bytes, 0 for {@link #RING_STATE}
     */
    int keyLength();

    /**
     * Offset of the value.
     *
     * @return index in {@link #bytes()}
     */
    int valueOffset();

    /**
     * Length of the value.
     *
     * @return bytes, 0 for reads and tombstones
     */
    int valueLength();

    /**
     * Makes the deadline of a send soft: how long the replica may be silent. A transport that sees when bytes arrive lets the send run past its
     * deadline, as long as the replica was never silent for this long: it is slow or busy, and a retry would only add load. Any other transport
     * ends the send at its deadline.
     *
     * @return nanoseconds, 0 if the deadline is final
     */
    default long silenceNs() {
        return 0;
    }

    /**
     * The hard deadline of a send whose deadline is soft.
     *
     * @return instant on the clock of {@link io.quorate.time.Env#nowNs()}; unused if {@link #silenceNs()} is 0
     */
    default long finalDeadlineNs() {
        return 0;
    }

    /**
     * Whether a kind of request is for an atomic key.
     *
     * @param kind any kind
     * @return true for the kinds from {@link #PREPARE} to {@link #WITHDRAW}
     */
    static boolean isAtomic(final byte kind) {
        return kind >= PREPARE && kind <= WITHDRAW;
    }

    /**
     * Whether a kind of request is answered like a store: with {@link ReplicaReply#STORED} or a later result.
     *
     * @param kind any kind
     * @return true for stores, repairs and requests for atomic keys
     */
    static boolean hasStoreReply(final byte kind) {
        return kind == STORE || kind == REPAIR || isAtomic(kind);
    }

    /**
     * Whether a request may change the replica.
     *
     * @param request any request
     * @return true for stores, repairs, accepts and prepares, also conditional ones
     */
    static boolean mayWrite(final ReplicaRequest request) {
        final byte kind = request.kind();
        return kind == READ_PAIR ? PrepareCondition.of(request) != null : hasStoreReply(kind);
    }

    /**
     * Whether a replica may hold a kind of request back on purpose. The wait then says nothing of its health.
     *
     * @param kind the kind of request
     * @return true for {@link #QUEUED_PREPARE}, {@link #CHANGES} and {@link #SCAN}
     * @since 0.7.0
     */
    static boolean mayBeHeld(final byte kind) {
        return kind == QUEUED_PREPARE || kind == CHANGES || kind == SCAN;
    }
}
