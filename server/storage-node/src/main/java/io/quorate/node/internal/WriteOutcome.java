package io.quorate.node.internal;

import io.quorate.node.StorageEngine;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Versions;

/** What a write does to its key, by the rule of {@link StorageEngine#store}. An engine only carries it out, if it has the space. */
public enum WriteOutcome {
    /** The sent version takes the place of what the key holds. */
    REPLACE,
    /** The key holds the sent version already. */
    EQUAL,
    /** Nothing changes: the sent version is lower or was purged, or the key does not hold the version to forget. */
    KEEP,
    /** The write is refused as {@link StorageEngine#MAY_BE_DELETED}. */
    TOO_LATE,
    /** The key goes without a trace, and so do its purged versions. */
    FORGET,
    /** The key loses the version that it holds, and never takes it again. */
    PURGE_HELD,
    /** The key keeps what it holds, and never takes the sent version. */
    PURGE_OTHER;

    /**
     * Decides a write. A pure function that allocates nothing.
     *
     * @param flags those of the request
     * @param isPurged whether the sent version was purged from this key
     * @param heldState one of the states of {@link ReplicaReply}. An absent key ranks below every version
     */
    public static WriteOutcome of(
            final int flags,
            final long timestamp,
            final long writerId,
            final boolean isPurged,
            final int heldState,
            final long heldTimestamp,
            final long heldWriterId) {
        final int byVersion = heldState == ReplicaReply.ABSENT
                ? 1
                : Versions.compare(timestamp, writerId, heldTimestamp, heldWriterId);
        if ((flags & StorageEngine.FLAG_FORGET) != 0) {
            return byVersion == 0 ? FORGET : KEEP;
        }
        final boolean isRedating = (flags & StorageEngine.FLAG_REDATE) != 0 && writerId == heldWriterId;
        final int order = isRedating ? 1 : byVersion;
        if (StorageEngine.refusesLateValue(flags, heldState, order > 0)) {
            return TOO_LATE;
        }
        if ((flags & ReplicaRequest.FLAG_PURGE) != 0) {
            return order == 0 ? PURGE_HELD : PURGE_OTHER;
        }
        if (order == 0) {
            return EQUAL;
        }
        return order > 0 && !isPurged ? REPLACE : KEEP;
    }
}
