package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaReply;
import io.quorate.version.Versions;

/**
 * A state and its version: what a replica holds, or what a get has chosen.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState} and changes with it.
 */
public final class Held {

    /** Nothing has been reported. */
    static final int UNKNOWN = -1;

    int result = UNKNOWN;
    long timestamp;
    long writerId;

    public Held() {}

    /** {@return the state: {@link ReplicaReply#ABSENT}, {@link ReplicaReply#VALUE}, {@link ReplicaReply#TOMBSTONE}, or -1 if unknown} */
    public int result() {
        return result;
    }

    /** {@return the version's timestamp, 0 if there is no version} */
    public long timestamp() {
        return timestamp;
    }

    /** {@return the version's writer id, 0 if there is no version} */
    public long writerId() {
        return writerId;
    }

    /** {@return whether the state is known} */
    public boolean isKnown() {
        return result != UNKNOWN;
    }

    /** {@return whether there is a version, of a value or a tombstone; false if absent or unknown} */
    public boolean hasVersion() {
        return result > ReplicaReply.ABSENT;
    }

    boolean is(final int otherResult, final long otherTimestamp, final long otherWriterId) {
        return timestamp == otherTimestamp && writerId == otherWriterId && result == otherResult;
    }

    public void clear() {
        set(UNKNOWN, 0, 0);
    }

    public void set(final int newResult, final long newTimestamp, final long newWriterId) {
        result = newResult;
        timestamp = newTimestamp;
        writerId = newWriterId;
    }

    /** Compares with another state. Unknown ranks below absent, and absent below every version, including (0, 0). */
    public int compareTo(
            final int otherResult, final long otherTimestamp, final long otherWriterId, final boolean ignoreWriters) {
        if (is(otherResult, otherTimestamp, otherWriterId)) {
            // Replicas mostly agree.
            return 0;
        }
        final int presence = Integer.compare(presence(result), presence(otherResult));
        if (presence != 0 || result <= ReplicaReply.ABSENT) {
            return presence;
        }
        return ignoreWriters
                ? Long.compareUnsigned(timestamp, otherTimestamp)
                : Versions.compare(timestamp, writerId, otherTimestamp, otherWriterId);
    }

    int compareTo(final Held other, final boolean ignoreWriters) {
        return compareTo(other.result, other.timestamp, other.writerId, ignoreWriters);
    }

    private static int presence(final int result) {
        return Math.min(result, 1);
    }
}
