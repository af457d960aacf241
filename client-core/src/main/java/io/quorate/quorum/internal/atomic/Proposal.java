package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;

/** One caller's operation on an atomic key. Drivers extend it by what they need to answer the caller. */
public class Proposal {

    final Change change;
    final long deadlineNs;

    /** The attempts in which it has changed the key, in ascending order. At most one of them is ever chosen. */
    final List<Version> attempts = new ArrayList<>(2);

    public Proposal(final Change change, final long deadlineNs) {
        this.change = change;
        this.deadlineNs = deadlineNs;
    }

    /** If it fails, it is in doubt unless this is empty. */
    public final List<Version> attempts() {
        return List.copyOf(attempts);
    }
}
