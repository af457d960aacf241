package io.quorate.comparison.internal.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlowLinksTest {
    @Test
    void shouldShareTheRateWhenTwoConnectionsSend() throws IOException {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        try (SlowLinks links = new SlowLinks(10_000);
                ServerSocket listener = new ServerSocket(Ports.take(), 0, loopback)) {
            final int port = links.to(listener.getLocalPort());
            final long startNs = System.nanoTime();
            for (int i = 0; i < 2; i++) {
                try (Socket client = new Socket(loopback, port)) {
                    client.getOutputStream().write(new byte[1_000]);
                }
            }

            for (int i = 0; i < 2; i++) {
                try (Socket server = listener.accept()) {
                    assertEquals(1_000, server.getInputStream().readAllBytes().length);
                }
            }
            assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(180));
        }
    }
}
