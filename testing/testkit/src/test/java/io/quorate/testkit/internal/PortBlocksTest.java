package io.quorate.testkit.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortBlocksTest {
    private static final int FIRST = 30_000;

    @Test
    void shouldGiveNoPortTwiceWhenTwoOwnersShareARange() throws IOException {
        final Set<Integer> ports = new HashSet<>();
        try (PortBlocks one = new PortBlocks(FIRST, 100, 20);
                PortBlocks other = new PortBlocks(FIRST, 100, 20)) {
            for (int i = 0; i < 300; i++) {
                ports.add(one.take());
                ports.add(other.take());
            }
        }
        assertEquals(600, ports.size());
    }

    @Test
    void shouldSkipAPortWhenAServerListensThere() throws IOException {
        try (PortBlocks blocks = new PortBlocks(FIRST, 100, 20);
                ServerSocket server = new ServerSocket(blocks.take() + 1, 1, InetAddress.getLoopbackAddress())) {
            assertNotEquals(server.getLocalPort(), blocks.take());
        }
    }

    @Test
    void shouldGiveAnEphemeralPortWhenTheRangeIsUsedUp() throws IOException {
        try (PortBlocks blocks = new PortBlocks(FIRST, 0, 20)) {
            assertTrue(blocks.take() > 0);
        }
    }

    @Test
    void shouldBeginARangeAfterAServerWhenOneListensWithinIt() throws IOException {
        try (PortBlocks blocks = new PortBlocks(FIRST, 100, 20);
                ServerSocket server = new ServerSocket(blocks.take() + 2, 1, InetAddress.getLoopbackAddress())) {
            final int start = blocks.takeRange(3);

            assertTrue(start > server.getLocalPort());
            assertTrue(blocks.take() >= start + 3);
        }
    }
}
