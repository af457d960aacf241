package io.quorate.node.internal;

import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Holds the accessor that the node's class registers for {@link Nodes}. It names no node, so that no import leads back to one. */
public final class PartsAccessor {
    private static volatile @Nullable Function<Object, NodeParts> accessor;

    private PartsAccessor() {}

    /** To be called while the class is initialized, which is before it has an instance. */
    public static <N> void register(final Class<N> nodeClass, final Function<N, NodeParts> partsOfNode) {
        accessor = partsOfNode.compose(nodeClass::cast);
    }

    static NodeParts partsOf(final Object node) {
        return Objects.requireNonNull(accessor, "a node's class has registered it")
                .apply(node);
    }
}
