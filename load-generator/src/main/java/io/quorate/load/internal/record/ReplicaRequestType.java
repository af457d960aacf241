package io.quorate.load.internal.record;

import java.util.Locale;

/** What one replica is asked; an operation may ask several things. */
public enum ReplicaRequestType {
    /** The value and version of a key. */
    GET,

    /** To store a value. */
    PUT,

    /** To store that a key is gone. */
    DELETE,

    /** The version of a key: the first round of a linearizable put or delete, or a get of a large value. */
    VERSION,

    /** To store what a get has found elsewhere, before the get answers. */
    WRITE_BACK,
    /** The read of an atomic key. */
    ATOMIC_GET,
    /** The first phase of an atomic write. */
    PREPARE,
    /** The same with its wait behind rivals, or its withdrawal. */
    QUEUED,
    /** The second phase, or all of a set. */
    ACCEPT;

    /** How many types there are. */
    public static final int COUNT = 9;

    private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** {@return the name in tables and tags} */
    public String label() {
        return label;
    }
}
