package io.quorate.transport.inprocess;

import io.quorate.node.StorageNode;

/** One run of an {@link EmbeddedNode}, from its start to its crash. */
final class RunningNode {

    final NodePort port;
    final DeliveryPool pool = new DeliveryPool(this);
    private final StorageNode storage;
    /** Who answers requests: the joiner of a {@link Join} at first, otherwise {@link #storage}. */
    private volatile StorageNode serving;

    RunningNode(final NodePort port, final StorageNode storage, final StorageNode serving) {
        this.port = port;
        this.storage = storage;
        this.serving = serving;
    }

    StorageNode serving() {
        return serving;
    }

    void endJoin() {
        serving = storage;
    }

    void close() {
        final StorageNode joiner = serving;
        if (joiner != storage) {
            joiner.close();
        }
        storage.close();
    }
}
