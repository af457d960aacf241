package io.quorate.cli.internal.cluster;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes rings in one line. */
final class ClusterText {

    private ClusterText() {}

    static String of(final @Nullable RingState ring) {
        return ring == null
                ? "no ring"
                : "epoch " + ring.epoch() + ", "
                        + Numbers.counted(ring.members().size(), "member") + ": "
                        + names(ring.nodes());
    }

    static String names(final List<NodeDescriptor> members) {
        return members.stream().map(NodeDescriptor::name).collect(Collectors.joining(", "));
    }
}
