package io.quorate.comparison.internal.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RelaysTest {

    @Test
    void shouldDelayBothDirectionsWhenBytesPass() throws IOException {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        final Duration delay = Duration.ofMillis(50);
        try (Relays relays = new Relays(delay);
                ServerSocket listener = new ServerSocket(Ports.take(), 0, loopback);
                Socket client = new Socket(loopback, relays.to(listener.getLocalPort()));
                Socket server = listener.accept()) {
            final long startNs = System.nanoTime();
            client.getOutputStream().write(7);
            server.getOutputStream().write(server.getInputStream().read() + 1);
            server.shutdownOutput();

            assertArrayEquals(new byte[] {8}, client.getInputStream().readAllBytes());
            assertTrue(System.nanoTime() - startNs >= 2 * delay.toNanos());
        }
    }
}
