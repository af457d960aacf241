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
    THIRTY,
    /** The same, but twelve. */
    TWELVE;

    /** How many nodes there are. */
    int count(final int replicas) {
        return switch (this) {
            case THIRTY -> 30;
            case TWELVE -> 12;
            default -> replicas;
        };
    }
}
