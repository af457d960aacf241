package io.quorate.transport;

import io.quorate.ring.internal.AtomicNames;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * Enforces the limits of a replica. Each check answers a bad request itself, and returns whether the request may
 * proceed.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None, except the text of refusals.
 */
public final class RequestValidator {
    private static final int STORE_FLAGS =
            ReplicaRequest.FLAG_TOMBSTONE | ReplicaRequest.FLAG_WANT_PREVIOUS | ReplicaRequest.FLAG_PURGE;

    private static final String RESERVED = "the key ends in bytes that are reserved for the records of atomic keys";

    private final int maxKeyBytes;
    private final int maxValueBytes;
    private final long maxAheadMs;
    private final LongSupplier wallClock;

    /**
     * Creates the checks.
     *
     * @param maxKeyBytes longest key
     * @param maxValueBytes longest value
     * @param maxAheadMs how far a version may be ahead of the wall clock; {@link Long#MAX_VALUE} for no limit
     * @param wallClock the replica's wall clock, in milliseconds since 1970
     */
    public RequestValidator(
            final int maxKeyBytes, final int maxValueBytes, final long maxAheadMs, final LongSupplier wallClock) {
        this.maxKeyBytes = maxKeyBytes;
        this.maxValueBytes = maxValueBytes;
        this.maxAheadMs = maxAheadMs;
        this.wallClock = wallClock;
    }

    /**
     * Checks a read.
     *
     * @param request the request
     * @param reply takes the refusal
     * @param ringEpoch the replica's ring epoch
     * @return false if the request was refused
     */
    public boolean admitsRead(final ReplicaRequest request, final RefusalSink reply, final long ringEpoch) {
        return admitsEpoch(request, reply, ringEpoch) && admitsKey(request, reply);
    }

    /**
     * Checks a store or repair.
     *
     * @param request the request
     * @param reply takes the refusal
     * @param ringEpoch the replica's ring epoch
     * @return false if the request was refused
     */
    public boolean admitsStore(final ReplicaRequest request, final RefusalSink reply, final long ringEpoch) {
        return admitsEpoch(request, reply, ringEpoch)
                && admitsKey(request, reply)
                && admitsFlags(request, reply, STORE_FLAGS)
                && admitsValue(request, reply)
                && admitsName(request, reply)
                && admitsTimestamp(request, reply);
    }

    /**
     * Checks a request for an atomic key.
     *
     * @param request the request
     * @param reply takes the refusal
     * @param ringEpoch the replica's ring epoch
     * @return false if the request was refused
     */
    public boolean admitsAtomic(final ReplicaRequest request, final RefusalSink reply, final long ringEpoch) {
        return admitsAtomic(request, reply, ringEpoch, 0);
    }

    /**
     * Checks a request for an atomic key, for a replica that knows further flags.
     *
     * @param request the request
     * @param reply takes the refusal
     * @param ringEpoch the replica's ring epoch
     * @param furtherFlags those that it takes for this request, beside {@link ReplicaRequest#FLAG_TOMBSTONE}
     * @return false if the request was refused
     */
    public boolean admitsAtomic(
            final ReplicaRequest request, final RefusalSink reply, final long ringEpoch, final int furtherFlags) {
        final boolean isAccept = request.kind() == ReplicaRequest.ACCEPT;
        return admitsEpoch(request, reply, ringEpoch)
                && admitsKey(request, reply)
                && admitsFlags(request, reply, furtherFlags | (isAccept ? ReplicaRequest.FLAG_TOMBSTONE : 0))
                && (isAccept || request.valueLength() == 0 || invalid(reply, "only an accept has a value"))
                && admitsValue(request, reply)
                && (!isReserved(request) || invalid(reply, RESERVED))
                && (!ReplicaRequest.mayWrite(request) || admitsVersion(request, reply));
    }

    /**
     * Refuses a request because of its kind.
     *
     * @param request the request
     * @param reply takes the refusal
     */
    public void refuseKind(final ReplicaRequest request, final RefusalSink reply) {
        reply.fail(
                ReplicaListener.REFUSED,
                ReplicaListener.CODE_UNSUPPORTED,
                "requests of kind " + request.kind() + " are unknown to this node");
    }

    /**
     * Refuses requests from an older ring, where the key may belong to other nodes. Senders without a ring use epoch 0.
     */
    private static boolean admitsEpoch(final ReplicaRequest request, final RefusalSink reply, final long ringEpoch) {
        final long epoch = request.ringEpoch();
        if (epoch != 0 && epoch < ringEpoch) {
            reply.fail(
                    ReplicaListener.STALE_EPOCH,
                    ReplicaListener.CODE_STALE_EPOCH,
                    "the request's ring has epoch " + epoch + ", this node's has " + ringEpoch);
            return false;
        }
        return true;
    }

    private boolean admitsKey(final ReplicaRequest request, final RefusalSink reply) {
        final int length = request.keyLength();
        if (length <= 0) {
            return invalid(reply, "the key is empty");
        }
        final boolean isInside = isInside(request, request.keyOffset(), length);
        if (length > maxKeyBytes
                && !(length - AtomicNames.SUFFIX_BYTES <= maxKeyBytes && isInside && isReserved(request))) {
            return tooLarge(reply, "the key has " + length + " bytes, this node takes " + maxKeyBytes);
        }
        return isInside || invalid(reply, "the key reaches beyond the request's bytes");
    }

    /** A record of an atomic key may be copied or purged like any other, but only a round may write a new one. */
    private static boolean admitsName(final ReplicaRequest request, final RefusalSink reply) {
        return !isReserved(request)
                || request.kind() == ReplicaRequest.REPAIR
                || (request.flags() & ReplicaRequest.FLAG_PURGE) != 0
                || invalid(reply, RESERVED);
    }

    private static boolean isReserved(final ReplicaRequest request) {
        return AtomicNames.isReserved(request.bytes(), request.keyOffset(), request.keyLength());
    }

    private boolean admitsValue(final ReplicaRequest request, final RefusalSink reply) {
        final int length = request.valueLength();
        if (length > maxValueBytes
                && !(length - AtomicStates.MAX_OVERHEAD_BYTES <= maxValueBytes && isState(request))) {
            return tooLarge(reply, "the value has " + length + " bytes, this node takes " + maxValueBytes);
        }
        if (length != 0 && (request.flags() & (ReplicaRequest.FLAG_TOMBSTONE | ReplicaRequest.FLAG_PURGE)) != 0) {
            return invalid(reply, "a tombstone or purge has a value of " + length + " bytes, it must have none");
        }
        return length == 0
                || isInside(request, request.valueOffset(), length)
                || invalid(reply, "the value reaches beyond the request's bytes");
    }

    private static boolean isState(final ReplicaRequest request) {
        return request.kind() == ReplicaRequest.ACCEPT || isReserved(request);
    }

    /** Refuses unknown flags: one could be a condition, and a store that ignores it could be wrong. */
    private boolean admitsFlags(final ReplicaRequest request, final RefusalSink reply, final int known) {
        final int unknown = request.flags() & ~known;
        if (unknown != 0) {
            reply.fail(
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_UNSUPPORTED,
                    "flags 0x" + Integer.toHexString(unknown) + " of a store are unknown to this node");
            return false;
        }
        return true;
    }

    /*
     * Checks only writes of Quorate clients. Clients of the plain contract, which have no ring epoch, may use another
     * unit of time. Repairs are exempt, because another replica has already accepted the version: if this node refused
     * it, a get that found it could never confirm it, and a node with a slow clock could not catch up.
     */
    private boolean admitsTimestamp(final ReplicaRequest request, final RefusalSink reply) {
        if ((request.flags() & ReplicaRequest.FLAG_PURGE) != 0) {
            return admitsPurge(request, reply);
        }
        return request.kind() != ReplicaRequest.STORE || request.ringEpoch() == 0 || admitsVersion(request, reply);
    }

    private boolean admitsVersion(final ReplicaRequest request, final RefusalSink reply) {
        if (maxAheadMs == Long.MAX_VALUE) {
            return true;
        }
        final long wallMs = wallClock.getAsLong();
        final long versionMs = HybridLogicalClock.wallMsOf(request.timestamp());
        if (versionMs - wallMs <= maxAheadMs) {
            return true;
        }
        reply.fail(
                ReplicaListener.REFUSED,
                ReplicaListener.CODE_CLOCK_AHEAD,
                "the version is dated " + Instant.ofEpochMilli(versionMs) + ", this node's clock says "
                        + Instant.ofEpochMilli(wallMs) + " and it takes versions up to " + maxAheadMs + " ms ahead");
        return false;
    }

    /** Refuses to purge a version that a correct clock may have written: that is data, to be overwritten instead. */
    private boolean admitsPurge(final ReplicaRequest request, final RefusalSink reply) {
        final long limitMs = Math.min(maxAheadMs, HybridLogicalClock.DEFAULT_MAX_AHEAD_MS);
        final long wallMs = wallClock.getAsLong();
        final long versionMs = HybridLogicalClock.wallMsOf(request.timestamp());
        return versionMs - wallMs > limitMs
                || invalid(
                        reply,
                        "the version is dated " + Instant.ofEpochMilli(versionMs) + " and this node's clock says "
                                + Instant.ofEpochMilli(wallMs) + ": only what is more than " + limitMs
                                + " ms ahead can be purged; overwrite it, or set this node's clock");
    }

    private static boolean isInside(final ReplicaRequest request, final int offset, final int length) {
        return length >= 0 && offset >= 0 && offset <= request.bytes().limit() - length;
    }

    private static boolean invalid(final RefusalSink reply, final String detail) {
        reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_INVALID, detail);
        return false;
    }

    private static boolean tooLarge(final RefusalSink reply, final String detail) {
        reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_TOO_LARGE, detail);
        return false;
    }
}
