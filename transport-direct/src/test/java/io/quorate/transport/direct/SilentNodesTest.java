package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Firewall;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.transport.internal.LentLoop;
import io.quorate.transport.internal.SilenceWatch;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dropped connections and paused nodes, on both transports of a node. */
class SilentNodesTest {
    private static final int KEYS = 40;

    @Tag("timed")
    @ParameterizedTest
    @ValueSource(strings = {"1", "4", "stream", "unary"})
    @Tag("full")
    void shouldServeWithinFiveSecondsWhenAllConnectionsAreDropped(final String kind) throws IOException {
        final int port = Ports.take();
        try (Firewall firewall = new Firewall(port);
                RealNode node = new RealNode(firewall.address(), options -> options.listen("127.0.0.1:" + port));
                QuorateClient client = QuorateClient.builder()
                        .seeds(List.of(firewall.address()))
                        .readQuorum(1)
                        .writeQuorum(1)
                        .transport(transport(kind))
                        .connect()) {
            Poll.until(
                    "all loops have dialled",
                    () -> readsAll(client) && node.server.connectionCount() >= (kind.equals("4") ? 4 : 1));
            Poll.until("they use their connections", () -> readsAll(client));

            firewall.dropAllBut(0);
            final long startNs = System.nanoTime();
            Poll.until("service is back", () -> readsAll(client));

            final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            System.out.println(kind + ": service was back after " + tookMs + " ms");
            assertTrue(tookMs < 5_000, tookMs + " ms");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"1", "stream"})
    @Tag("full")
    void shouldKeepTheConnectionWhenTheNodeIsOnlyPaused(final String kind) throws IOException {
        try (RealNode node = new RealNode();
                Firewall firewall = new Firewall(node.server.port());
                Caller caller = new Caller(transport(kind), NodeDescriptor.of(firewall.address())).dial()) {
            firewall.pause();
            final long id = caller.post(Caller.read("key"));
            Poll.until("another connection is tried", () -> firewall.acceptedCount() > 1);
            caller.assertFails(
                    caller.post(Caller.read("key"), TimeUnit.SECONDS.toNanos(2)),
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_DEADLINE);
            firewall.resume();

            caller.reply(id);
            Poll.until("the other connection is closed", () -> node.server.connectionCount() == 1);
            assertEquals(List.of(ReplicaListener.CONNECTED), caller.listener.states());
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldKeepThePrimaryConnectionWhenOnlyASecondaryIsDropped() throws IOException {
        final Transport transport = transport("2");
        try (RealNode node = new RealNode();
                Firewall firewall = new Firewall(node.server.port());
                Caller caller = new Caller(transport, NodeDescriptor.of(firewall.address())).dial()) {
            SeveralLoopsTest.awaitOwnConnections(transport, caller);
            final LentLoop second = LentLoop.of(transport).get(1);

            firewall.dropAllBut(1);
            assertEquals(ReplicaConnection.ACCEPTED, caller.sendOn(second, -1, Caller.read("key")));

            assertEquals(SilenceWatch.DROPPED, caller.await(-1).detail());
            SeveralLoopsTest.isAnsweredOn(second, caller.connection, caller.listener);
            assertEquals(List.of(ReplicaListener.CONNECTED), caller.listener.states());
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"1", "4", "stream"})
    @Tag("full")
    void shouldBoundTheBytesForAHungNodeWhenAllLoopsSendToIt(final String kind) throws IOException {
        final Transport transport = transport(kind);
        final TestRequest put = Caller.store("key", new byte[1 << 20], 1);
        try (RealNode node = new RealNode();
                Firewall firewall = new Firewall(node.server.port());
                Caller hung = new Caller(transport, NodeDescriptor.of(firewall.address())).dial();
                Caller healthy = new Caller(transport, NodeDescriptor.of(node.address())).dial()) {
            SeveralLoopsTest.awaitOwnConnections(transport, hung);
            final List<? extends LentLoop> loops = LentLoop.of(transport);
            firewall.pause();

            long id = 0;
            while ((loops.isEmpty()
                            ? hung.connection.send(--id, put, System.nanoTime() + Caller.PATIENCE_NS)
                            : hung.sendOn(loops.get(Math.floorMod(id, loops.size())), --id, put))
                    == ReplicaConnection.ACCEPTED) {
                assertTrue(-id <= 20, "MiB kept: " + -id);
                if (id == -4) {
                    Poll.until("the silence is noticed", () -> firewall.acceptedCount() > Math.max(1, loops.size()));
                }
            }

            healthy.ask(put);
            firewall.resume();
            hung.reply(id + 1);
        }
    }

    private static boolean readsAll(final QuorateClient client) {
        try {
            for (int i = 0; i < KEYS; i++) {
                client.get("key" + i);
            }
            return true;
        } catch (final QuorateException e) {
            return false;
        }
    }

    /** A number stands for the direct transport with so many loops. */
    private static Transport transport(final String kind) {
        return switch (kind) {
            case "stream" -> GrpcTransport.create();
            case "unary" ->
                GrpcTransport.create(
                        GrpcTransportOptions.builder().wire(GrpcWire.UNARY).build());
            default ->
                DirectTransport.create(DirectTransportOptions.builder()
                        .eventLoopThreads(Integer.parseInt(kind))
                        .build());
        };
    }
}
