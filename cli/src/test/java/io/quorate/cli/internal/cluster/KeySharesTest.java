package io.quorate.cli.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeySharesTest {
    @Test
    void shouldGiveAllKeysToTheNewMemberWhenOneOfThreeIsReplaced() {
        final List<NodeDescriptor> all =
                Stream.of("a:1", "b:1", "c:1", "d:1").map(NodeDescriptor::of).toList();
        final RingState ring = NodeConfig.of("a:1", all.subList(0, 3)).ringState(0);

        assertEquals(
                List.of("  d:1 gets about 100.0% of all keys", "  a:1 gives up about 100.0% of all keys"),
                KeyShares.moved(ring, all.subList(1, 4)));
        assertEquals(List.of(), KeyShares.moved(ring, ring.nodes()));
        assertTrue(KeyShares.moved(ring, all).get(0).startsWith("  d:1 gets about 7"), "three quarters");
    }
}
