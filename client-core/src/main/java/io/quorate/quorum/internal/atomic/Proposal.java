package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;

/** One caller's operation on an atomic key. Drivers extend it by what they need to answer the caller. */
public class Proposal {
    final Change change;
    final long timeoutNs;
    final long deadlineNs;

    /** The attempts in which it has changed the key, in ascending order. At most one of them is ever chosen. */
    final List<Version> attempts = new ArrayList<>(2);

    /** The highest ballot that a get had seen when it asked for a round. */
    long outbidTimestamp;

    public Proposal(final Change change, final long beginNs, final long timeoutNs) {
        this.change = change;
        this.timeoutNs = timeoutNs;
        this.deadlineNs = beginNs + timeoutNs;
    }

    public final long deadlineNs() {
        return deadlineNs;
    }

    /** If it fails, it is in doubt unless this is empty. */
    public final List<Version> attempts() {
        return List.copyOf(attempts);
    }

    /** Whether others wait for it, so that its backoff does not grow with the number of rivals. */
    protected boolean isUrgent() {
        return false;
    }

    final boolean isGet() {
        return change.kind() == Change.Kind.GET;
    }
}
