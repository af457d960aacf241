package io.quorate.server.grpc.internal.server.gate;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.quorate.server.grpc.TestNode;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.transport.grpc.Wire;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class FloodGateTest {
    private static final byte[] PREFACE = Wire.ascii("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    private static final String SETTINGS = "000000040000000000";
    private static final String PING = "0000080600000000000000000000000000";
    private static final int FLOOD = 1_500;

    @ParameterizedTest
    @CsvSource({
        "settings, " + SETTINGS,
        "pings, " + PING,
        "answers to pings, 0000080601000000000000000000000000",
        "window updates, 00000408000000000000000400",
        "priorities, 0000050200000000010000000000",
        "unknown frames, 000000630000000000",
        "oversized frames, ffffff000000000001"
    })
    @Tag("slow")
    @Tag("full")
    void shouldBlockOnlyNewConnectionsWhenAnAddressFloods(final String name, final String frame) throws IOException {
        try (TestNode node = new TestNode();
                GrpcTransport transport = GrpcTransport.create()) {
            final Wire neighbour = new Wire(transport, node.address()).dial();

            assertTrue(isBlockedBy(node, SocketFactory.getDefault(), frame.repeat(FLOOD), false), name);
            neighbour.ask(Wire.read("k"));
        }
    }

    @Test
    @Tag("slow")
    void shouldBlockAnAddressWhenItClosesEachConnectionInTime() throws IOException {
        try (TestNode node = new TestNode()) {
            assertTrue(isBlockedBy(node, SocketFactory.getDefault(), SETTINGS.repeat(1_000), true));
        }
    }

    @Test
    void shouldEndAFloodSoonerWhenItsAddressHasFloodedBefore() throws IOException {
        try (TestNode node = new TestNode()) {
            sendUntilClosed(node, SocketFactory.getDefault(), SETTINGS.repeat(FLOOD), true);

            assertDoesNotThrow(() -> sendUntilClosed(node, SocketFactory.getDefault(), SETTINGS.repeat(200), false));
        }
    }

    @Test
    void shouldBlockNobodyWhenKeepalivesAreTooEager() throws IOException {
        try (TestNode node = new TestNode()) {
            assertFalse(isBlockedBy(node, SocketFactory.getDefault(), PING.repeat(3), false));
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldBlockAnAddressWhenItFloodsInsideTls(@TempDir final Path folder) throws Exception {
        final TestCertificate own = TestAuthority.in(folder).issue(Duration.ofDays(365), "127.0.0.1");
        final SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (TestNode node = new TestNode(options -> options.tls(new GrpcTls(null, own.certificate(), own.key())))) {
            assertTrue(isBlockedBy(node, tls.getSocketFactory(), SETTINGS.repeat(FLOOD), false));
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldKeepTheConnectionWhenABusyClientCancelsEveryOtherCall() {
        try (TestNode node = new TestNode(options -> options.maxConcurrentCallsPerConnection(10));
                GrpcTransport transport = GrpcTransport.create(
                        GrpcTransportOptions.builder().wire(GrpcWire.UNARY).build())) {
            final Wire wire = new Wire(transport, node.address()).dial();
            for (long id = 1_000_000; id < 1_000_000 + FLOOD; id++) {
                wire.connection().send(id, Wire.read("k"), System.nanoTime() + Wire.PATIENCE_NS);
                wire.connection().cancel(id);
                wire.ask(Wire.read("k"));
            }
            assertFalse(wire.listener().states().contains(ReplicaListener.DISCONNECTED));
        }
    }

    /** Sends frames on one connection after the other. Enough for a block, even if a window ends in between. */
    private static boolean isBlockedBy(
            final TestNode node, final SocketFactory sockets, final String hexFrames, final boolean hangsUp)
            throws IOException {
        for (int i = 0; i < 4 * FloodGate.MAX_BREACHES && node.server().refusedConnectionCount() == 0; i++) {
            sendUntilClosed(node, sockets, hexFrames, hangsUp);
        }
        return node.server().refusedConnectionCount() > 0;
    }

    /** Throws if the node keeps the connection. */
    private static void sendUntilClosed(
            final TestNode node, final SocketFactory sockets, final String hexFrames, final boolean hangsUp)
            throws IOException {
        try (Socket socket = sockets.createSocket("127.0.0.1", node.server().port())) {
            socket.setSoTimeout(20_000);
            if (socket instanceof final SSLSocket secure) {
                final SSLParameters parameters = secure.getSSLParameters();
                parameters.setApplicationProtocols(new String[] {"h2"});
                secure.setSSLParameters(parameters);
            }
            socket.getOutputStream().write(PREFACE);
            socket.getOutputStream().write(HexFormat.of().parseHex(SETTINGS + hexFrames));
            if (hangsUp) {
                socket.shutdownOutput();
            }
            socket.getInputStream().readAllBytes();
        } catch (final SocketException | SSLException e) {
            // The node has closed it without reading everything.
        }
    }
}
