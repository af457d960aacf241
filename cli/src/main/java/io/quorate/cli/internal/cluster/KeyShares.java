package io.quorate.cli.internal.cluster;

import io.quorate.cli.support.internal.option.FailureTolerance;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Estimates which share of the keys a membership change moves, and where. */
final class KeyShares {
    private static final int SAMPLE_BITS = 20;

    private KeyShares() {}

    /** A line for each member that gets or loses keys. */
    static List<String> moved(final RingState ring, final List<NodeDescriptor> after) {
        final RingSnapshot from = FailureTolerance.place(ring, ring.nodes());
        final RingSnapshot to = FailureTolerance.place(ring, after);
        return Stream.concat(onlyIn(to, from, "gets"), onlyIn(from, to, "gives up"))
                .toList();
    }

    /** A line for each member, with the share of the keys that it is a replica of after the change. */
    static List<String> held(final RingState ring, final List<NodeDescriptor> after) {
        final RingSnapshot to = FailureTolerance.place(ring, after);
        return shares(to, (token, node) -> true, "will hold").toList();
    }

    private static Stream<String> onlyIn(final RingSnapshot ring, final RingSnapshot other, final String verb) {
        final int[] inOther = ring.nodes().stream()
                .mapToInt(node -> other.indexOf(node.name()))
                .toArray();
        return shares(ring, (token, node) -> other.rankOf(other.slotOf(token), inOther[node]) < 0, verb);
    }

    /** Which copies count. */
    private interface Copies {
        boolean include(long token, int node);
    }

    private static Stream<String> shares(final RingSnapshot ring, final Copies copies, final String verb) {
        final int[] counts = new int[ring.nodeCount()];
        for (long sample = 0; sample < 1 << SAMPLE_BITS; sample++) {
            final long token = sample << (Long.SIZE - SAMPLE_BITS);
            for (int rank = 0; rank < ring.replicaCount(); rank++) {
                final int node = ring.replica(ring.slotOf(token), rank);
                counts[node] += copies.include(token, node) ? 1 : 0;
            }
        }
        return IntStream.range(0, counts.length)
                .filter(node -> counts[node] > 0)
                .mapToObj(node -> String.format(
                        Locale.ROOT,
                        "  %s %s about %.1f%% of all keys",
                        ring.node(node).name(),
                        verb,
                        100.0 * counts[node] / (1 << SAMPLE_BITS)));
    }
}
