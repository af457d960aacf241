package io.quorate.node.internal;

import io.quorate.node.StorageNode;

/** Reaches the parts of a node from other packages, since a public getter would make them API. */
public final class Nodes {
    private Nodes() {}

    public static NodeParts partsOf(final StorageNode node) {
        return PartsAccessor.partsOf(node);
    }
}
