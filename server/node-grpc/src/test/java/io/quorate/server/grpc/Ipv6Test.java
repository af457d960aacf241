package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.internal.Ports;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.Transports;
import io.quorate.transport.grpc.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses in which a URI would see something else. */
public class Ipv6Test {
    public static void assumeIpv6() {
        try (ServerSocket socket = new ServerSocket(Ports.take(), 1, InetAddress.getAllByName("::1")[0])) {
            assumeTrue(socket.isBound());
        } catch (final IOException e) {
            assumeTrue(false, "this machine has no IPv6 loopback: " + e.getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[::1]", "[0:0:0:0:0:0:0:1]", "[0:0::0001]", "[::1%lo]"})
    void shouldReachANodeThatListensOnIpv6(final String host) {
        assumeIpv6();
        try (TestNode node = new TestNode(options -> options.listen("[::1]:0"));
                GrpcTransport transport = GrpcTransport.create(Wire.PATIENT)) {
            final Wire wire = new Wire(transport, host + ':' + node.server().port()).dial();

            assertEquals(ReplicaReply.STORED, wire.ask(Wire.store("k", "v", 1)).result());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[::ffff:127.0.0.1]", "[::FFFF:7F00:1]", "127.0.0.1", "LOCALHOST"})
    void shouldReachANodeThatListensOnIpv4(final String host) {
        try (TestNode node = new TestNode();
                GrpcTransport transport = GrpcTransport.create(Wire.PATIENT)) {
            final Wire wire = new Wire(transport, host + ':' + node.server().port()).dial();

            assertEquals(ReplicaReply.STORED, wire.ask(Wire.store("k", "v", 1)).result());
        }
    }

    @Test
    void shouldServeAClusterWhoseMembersAreNamedInDifferentWays() throws IOException {
        assumeIpv6();
        final List<NodeDescriptor> members = Stream.of("127.0.0.1", "[::1]", "localhost", "[::ffff:127.0.0.1]")
                .map(host -> NodeDescriptor.of(host + ':' + Ports.take()))
                .toList();
        final SystemEnv env = new SystemEnv("test-node");
        final List<GrpcNodeServer> servers = new ArrayList<>();
        try (GrpcTransport transport = GrpcTransport.create(Wire.PATIENT)) {
            for (final NodeDescriptor member : members) {
                servers.add(GrpcNodeServer.start(
                        new StorageNode(NodeConfig.of(member.name(), members), new MemoryEngine(env), env),
                        GrpcNodeServerOptions.builder().listen(member.address()).build()));
            }
            try (QuorateClient client = QuorateClient.builder()
                    .dialTimeout(Wire.PATIENCE)
                    .target(members.get(1).name().replace("::1", "0::1"))
                    .transport(transport)
                    .connect()) {
                for (int i = 0; i < 20; i++) {
                    client.put("k" + i, "v" + i);
                    assertEquals("v" + i, client.get("k" + i).text());
                }
                assertEquals(
                        members.stream().map(NodeDescriptor::name).sorted().toList(),
                        client.nodes().stream()
                                .filter(NodeStatus::connected)
                                .map(NodeStatus::name)
                                .sorted()
                                .toList());
            }
        } finally {
            servers.forEach(server -> server.stop(Duration.ZERO));
        }
    }

    @Test
    void shouldNameTheInterfaceThatDoesNotExist() {
        try (GrpcTransport transport = GrpcTransport.create(Wire.PATIENT)) {
            final String cause = new Wire(transport, "[fe80::1%nowhere0]:7000").dialInVain();

            assertTrue(cause.startsWith("unknown host: ") && cause.contains("nowhere0"), cause);
        }
    }

    @Test
    void shouldDialAHostWithAnUnderscore() {
        try (TestNode node = new TestNode();
                GrpcTransport transport = Transports.create(
                        GrpcTransportOptions.DEFAULT,
                        System::nanoTime,
                        server -> List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port())))) {
            final Wire wire =
                    new Wire(transport, "kv_1.internal:" + node.server().port()).dial();

            assertEquals(ReplicaReply.STORED, wire.ask(Wire.store("k", "v", 1)).result());
        }
    }
}
