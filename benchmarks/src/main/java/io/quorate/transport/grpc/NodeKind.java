package io.quorate.transport.grpc;

/** What the nodes of a comparison do. */
enum NodeKind {
    /** Keep their data in memory. */
    MEMORY,
    /** Sync every write to disk before they answer. */
    DURABLE,
    /** Keep their data in memory, and encrypt connections. */
    ENCRYPTED,
    /** Keep their data in memory, and poll briefly before they sleep. */
    POLLING,
    /** Keep their data in memory, and can be given a {@link Fault}. */
    FAULTY,
    /** Keep their data in memory, and are thirty, so that each holds only some of the keys. */
    THIRTY;

    private static final int MANY = 30;

    /** How many nodes there are. */
    int count(final int replicas) {
        return this == THIRTY ? MANY : replicas;
    }
}
