package io.quorate.internal.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FirstAnswerTest {
    private static final long PATIENCE_MS = 20_000;

    private final List<Closeable> opened = new ArrayList<>();
    private InetAddress serving;
    private InetAddress silent;
    private InetAddress refusing;
    private int port;

    @BeforeEach
    void listen() throws IOException {
        serving = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        silent = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        refusing = InetAddress.getByAddress(new byte[] {127, 0, 0, 3});
        final ServerSocket server = new ServerSocket(0, 10, serving);
        opened.add(server);
        port = server.getLocalPort();
        try {
            opened.add(new ServerSocket(port, 1, silent));
        } catch (final BindException e) {
            abort("this machine has one loopback address only");
        }
        // A listener with a full queue answers nobody, like a machine that is off.
        for (int i = 0; i < 4; i++) {
            final SocketChannel filler = SocketChannel.open();
            opened.add(filler);
            filler.configureBlocking(false);
            filler.connect(new InetSocketAddress(silent, port));
        }
    }

    @AfterEach
    void close() throws IOException {
        for (final Closeable one : opened) {
            one.close();
        }
    }

    @Test
    void shouldConnectWhenEarlierAddressesRefuseOrAreSilent() throws IOException {
        assertEquals(serving, reach(name -> List.of(refusing, silent, serving), PATIENCE_MS));
    }

    @Test
    void shouldConnectWhenTheServerHasLeftTheAddressThatJavaRemembers() throws IOException {
        assertEquals(serving, reach(name -> List.of(name.equals("server") ? silent : serving), PATIENCE_MS));
        assertEquals(serving, reach(name -> List.of(name.equals("server") ? refusing : serving), PATIENCE_MS));
    }

    @Test
    void shouldTellWhyWhenNoAddressAnswers() {
        assertThrows(ConnectException.class, () -> reach(name -> List.of(refusing), PATIENCE_MS));
        assertThrows(SocketTimeoutException.class, () -> reach(name -> List.of(refusing, silent), 100));
    }

    private InetAddress reach(final Hosts.Resolver resolver, final long limitMs) throws IOException {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        try (SocketChannel channel = FirstAnswer.connect(new Hosts(resolver), "server", port, deadlineNs)) {
            return channel.socket().getInetAddress();
        }
    }
}
