package io.quorate.node;

/** Lets the tests of an engine choose the reserve of a write, as only the node's own package can. */
public final class ReserveWrites {
    private ReserveWrites() {}

    public static void put(final StorageNode node, final PeerEntry entry, final Reserve reserve, final ReplySink sink) {
        node.store().put(entry, reserve, sink);
    }
}
