package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quorate.ring.internal.HostPort;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.RawServer;
import io.quorate.transport.grpc.Transports;
import io.quorate.transport.grpc.Wire;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Addresses are resolved anew at every dial. */
class ResolvingTest {
    private final AtomicInteger resolutions = new AtomicInteger();
    private volatile List<Integer> ports = List.of();
    private volatile IOException failure;
    private final GrpcTransport transport =
            Transports.create(GrpcTransportOptions.DEFAULT, System::nanoTime, this::lookUp);

    @AfterEach
    void closeTransport() {
        transport.close();
    }

    @Test
    void shouldResolveAnewWhenDialledAgain() {
        try (TestNode first = new TestNode();
                TestNode second = new TestNode()) {
            ports = List.of(first.server().port());
            final Wire wire = new Wire(transport, "moving.example:7000").dial();
            final TestReply before = wire.ask(Wire.read("k"));

            ports = List.of(second.server().port());
            first.stop();
            wire.listener().awaitState(ReplicaListener.DISCONNECTED, Wire.PATIENCE_NS);
            final TestReply after = wire.dial().ask(Wire.read("k"));

            assertNotEquals(before.incarnationHigh(), after.incarnationHigh());
            assertEquals(second.node().incarnationHigh(), after.incarnationHigh());
            assertEquals(2, resolutions.get());
        }
    }

    @Test
    void shouldTryEveryAddressOfTheName() {
        try (TestNode node = new TestNode()) {
            ports = List.of(Ports.take(), node.server().port());

            new Wire(transport, "several.example:7000").dial().ask(Wire.read("k"));

            assertEquals(1, resolutions.get());
        }
    }

    @Test
    void shouldReachTheLastAddressWithinOneDialWhenTheOthersAreSilent() throws IOException {
        try (RawServer silent = new RawServer(socket -> {});
                TestNode node = new TestNode()) {
            final int port = HostPort.parse(silent.address()).port();
            ports = List.of(port, Ports.take(), port, node.server().port());

            final TestReply reply =
                    new Wire(transport, "several.example:7000").dial().ask(Wire.read("k"));

            assertEquals(node.node().incarnationHigh(), reply.incarnationHigh());
            assertEquals(1, resolutions.get());
        }
    }

    @Test
    void shouldTellWhyResolvingFailed() {
        failure = new IOException("the name server is on holiday");

        assertEquals(
                "UNAVAILABLE: the name cannot be resolved (the name server is on holiday)",
                new Wire(transport, "x.example:7000").dialInVain());
    }

    @Test
    void shouldSayThatTheNameHasNoAddress() {
        assertEquals(
                "UNAVAILABLE: the name resolves to no address", new Wire(transport, "empty.example:7000").dialInVain());
    }

    @Test
    void shouldGoThroughTheProxyOfTheJvm() throws IOException {
        final BlockingQueue<String> asked = new LinkedBlockingQueue<>();
        final ProxySelector before = ProxySelector.getDefault();
        try (RawServer proxy = new RawServer(socket -> {
            asked.add(new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine());
            socket.close();
        })) {
            final HostPort address = HostPort.parse(proxy.address());
            ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(address.host(), address.port())));

            new Wire(transport, "far.example:7000").dialInVain();

            assertEquals("CONNECT far.example:7000 HTTP/1.1", asked.poll());
            assertEquals(0, resolutions.get());
        } finally {
            ProxySelector.setDefault(before);
        }
    }

    private List<InetSocketAddress> lookUp(final HostPort server) throws IOException {
        resolutions.incrementAndGet();
        final IOException failed = failure;
        if (failed != null) {
            throw failed;
        }
        return ports.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
    }
}
