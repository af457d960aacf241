package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;

/** One caller's operation on an atomic key. Drivers extend it by what they need to answer the caller. */
public class Proposal extends Chain.Link<Proposal> {
    final Change change;
    final long timeoutNs;
    final long deadlineNs;

    /** The attempts in which it has changed the key, in ascending order. At most one of them is ever chosen. */
    List<Version> attempts = List.of();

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

    /** Whether it may be applied twice, as a change that goes by its owner's name. No lineage need tell its fate then. */
    protected boolean isRepeatable() {
        return change.kind() == Change.Kind.RELEASING;
    }

    final void addAttempt(final Version attempt) {
        if (attempts.isEmpty()) {
            attempts = List.of(attempt);
        } else {
            attempts = new ArrayList<>(attempts);
            attempts.add(attempt);
        }
    }

    final void removeAttempt(final Version attempt) {
        attempts = new ArrayList<>(attempts);
        attempts.remove(attempt);
    }

    final boolean isGet() {
        return change.kind() == Change.Kind.GET;
    }
}
