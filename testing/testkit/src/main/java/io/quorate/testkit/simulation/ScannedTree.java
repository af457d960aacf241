package io.quorate.testkit.simulation;

import io.quorate.node.HashTree;
import io.quorate.node.StorageEngine;
import io.quorate.ring.KeyHash;
import io.quorate.testkit.ForwardingEngine;
import java.util.ArrayList;
import java.util.List;

/** Gives a small store a hash tree, which is brought up to date whenever it is asked for. Threads: the simulation thread. */
final class ScannedTree extends ForwardingEngine {
    private record Added(long token, long digest) {}

    private final HashTree tree = new HashTree();
    private final List<Added> added = new ArrayList<>();

    ScannedTree(final StorageEngine store) {
        super(store);
    }

    @Override
    public HashTree hashTree() {
        toggleAll();
        added.clear();
        scan(new byte[0], new byte[0], Integer.MAX_VALUE, false, (key, record) -> {
            final long token = KeyHash.XXH3_64.hash(key, 0, key.length);
            return added.add(
                    new Added(token, HashTree.digestOf(token, record.result(), record.timestamp(), record.writerId())));
        });
        toggleAll();
        return tree;
    }

    private void toggleAll() {
        added.forEach(record -> tree.toggle(record.token(), record.digest()));
    }
}
