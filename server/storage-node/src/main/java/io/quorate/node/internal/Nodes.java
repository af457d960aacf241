package io.quorate.node.internal;

import io.quorate.node.StorageNode;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Reaches the parts of a node from other packages, since a public getter would make them API. */
public final class Nodes {
    private static final VarHandle PARTS;

    static {
        try {
            PARTS = MethodHandles.privateLookupIn(StorageNode.class, MethodHandles.lookup())
                    .findVarHandle(StorageNode.class, "parts", NodeParts.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private Nodes() {}

    public static NodeParts partsOf(final StorageNode node) {
        return (NodeParts) PARTS.get(node);
    }
}
