package io.quorate.bench.internal.nodes;

/** What the nodes of a comparison do. */
public enum NodeKind {
    /** Keep their data in memory. */
    MEMORY,
    /** Sync every write to disk before they answer. */
    DURABLE,
    /** Keep their data in memory, and encrypt connections. */
    ENCRYPTED,
    /** Keep their data in memory, and are twelve, so that each holds only some of the keys. */
    TWELVE;

    /** How many nodes there are. */
    int count(final int replicas) {
        return this == TWELVE ? 12 : replicas;
    }
}
