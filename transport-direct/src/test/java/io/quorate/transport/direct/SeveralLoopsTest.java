package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.error.ClientClosedException;
import io.quorate.error.QuorateException;
import io.quorate.internal.net.Hosts;
import io.quorate.metrics.Gauges;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.RecordingListener;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.internal.dial.Dialer;
import io.quorate.transport.direct.internal.loop.DirectConnection;
import io.quorate.transport.direct.internal.loop.Endpoint;
import io.quorate.transport.direct.internal.loop.EventLoop;
import io.quorate.transport.direct.internal.loop.NodeConnections;
import io.quorate.transport.internal.Backlog;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.LentLoop;
import io.quorate.transport.internal.SilenceWatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several event loops, each with its own connection to a real node. */
@Tag("slow")
class SeveralLoopsTest {
    private static final int CHAINS = 32;

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void shouldAnswerOnTheSendingLoopWhenEachHasDialled(final int loops) throws IOException {
        final Transport transport = DirectTransport.create(options(loops));
        try (RealNode node = new RealNode();
                Caller caller = new Caller(transport, NodeDescriptor.of(node.address())).dial()) {
            awaitOwnConnections(transport, caller);

            assertEquals(loops, node.server.connectionCount());
            assertEquals(List.of(ReplicaListener.CONNECTED), caller.listener.states());
            assertTrue(caller.listener.ends().stream().allMatch(end -> end.correlationId() > 0), "a probe was told");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void shouldGiveEachLoopAConnectionAgainWhenTheNodeRestarts(final int loops) {
        try (DirectHarness nodes = new DirectHarness(options(loops), node -> node)) {
            final NodeDescriptor node = nodes.startNode();
            final Transport transport = nodes.newTransport();
            try (Caller caller = new Caller(transport, node).dial()) {
                awaitOwnConnections(transport, caller);

                nodes.kill(node);
                caller.awaitDisconnected();
                nodes.restart(node);
                caller.connection.connect();
                Poll.until("it is connected", () -> caller.connection.capabilities() != 0);

                awaitOwnConnections(transport, caller);
                assertEquals(
                        List.of(ReplicaListener.CONNECTED, ReplicaListener.DISCONNECTED, ReplicaListener.CONNECTED),
                        caller.listener.states());
            }
        }
    }

    @Test
    void shouldSendNoOperationOnASecondaryConnectionWhenItReachesAnotherStore() throws IOException {
        final DirectTransportOptions options = options(2);
        final Dialer dialer = new Dialer(options, Hosts.SYSTEM);
        try (RealNode member = new RealNode();
                RealNode stranger = new RealNode();
                Transport transport = DirectTransport.create(options)) {
            final List<EventLoop> loops =
                    LentLoop.of(transport).stream().map(EventLoop.class::cast).toList();
            final RecordingListener listener = new RecordingListener();
            final CompletableFuture<DirectConnection> secondary = new CompletableFuture<>();
            final SilenceWatch.Alarm alarm = new SilenceWatch.Alarm();
            final Backlog.Share share = new Backlog(1 << 20, System::nanoTime).newShare();
            final Endpoint right =
                    new Endpoint(NodeDescriptor.of(member.address()), Introduction.NONE, dialer, options, alarm, share);
            final Endpoint wrong = new Endpoint(
                    NodeDescriptor.of(stranger.address()), Introduction.NONE, dialer, options, alarm, share);
            final ReplicaConnection connection =
                    new NodeConnections(right.node(), loops, loops.get(0), listener, (loop, told) -> {
                        if (loop == loops.get(0)) {
                            return DirectConnection.open(right, told, loop);
                        }
                        secondary.complete(DirectConnection.open(wrong, told, loop));
                        return secondary.join();
                    });
            connection.connect();
            listener.awaitState(ReplicaListener.CONNECTED, Caller.PATIENCE_NS);

            for (final boolean isConnected : new boolean[] {true, false}) {
                Poll.until("the stranger is " + (isConnected ? "dialled" : "dropped"), () -> {
                    assertFalse(isAnsweredOn(loops.get(1), connection, listener));
                    return (secondary.join().capabilities() != 0) == isConnected;
                });
            }

            assertNull(stranger.engine.lastRequest());
            assertNotNull(member.engine.lastRequest());
        } finally {
            dialer.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void shouldServeTheOtherClientWhenOneOfATransportClosesUnderLoad(final int loops) {
        try (DirectHarness nodes = new DirectHarness(options(loops), node -> node);
                Transport transport = nodes.newTransport()) {
            final List<String> seeds = List.of(
                    nodes.startNode().address(),
                    nodes.startNode().address(),
                    nodes.startNode().address());
            try (Chains staying = new Chains(seeds, transport)) {
                try (Chains leaving = new Chains(seeds, transport)) {
                    leaving.awaitProgress();
                }
                staying.awaitProgress();
                staying.client.put("key", "value");
                assertEquals("value", staying.client.get("key").text());
            }
        }
    }

    static DirectTransportOptions options(final int loops) {
        return DirectTransportOptions.builder()
                .eventLoopThreads(loops)
                .dialTimeout(Caller.PATIENCE)
                .build();
    }

    static void awaitOwnConnections(final Transport transport, final Caller caller) {
        for (final LentLoop loop : LentLoop.of(transport)) {
            Poll.until("the loop gets its own answers", () -> isAnsweredOn(loop, caller.connection, caller.listener));
        }
    }

    /** Sends a read from a loop, which must succeed. */
    static boolean isAnsweredOn(
            final LentLoop loop, final ReplicaConnection connection, final RecordingListener listener) {
        final long id = listener.endCount() + 1L;
        final Thread sender = CompletableFuture.supplyAsync(
                        () -> {
                            assertEquals(
                                    ReplicaConnection.ACCEPTED,
                                    connection.send(id, Caller.read("key"), System.nanoTime() + Caller.PATIENCE_NS));
                            connection.flush();
                            return Thread.currentThread();
                        },
                        loop::offer)
                .orTimeout(Caller.PATIENCE_NS, TimeUnit.NANOSECONDS)
                .join();
        final CallEnd end = listener.await(id, Caller.PATIENCE_NS);
        assertNotNull(end.reply(), end::detail);
        return end.thread() == sender;
    }

    /** A client whose callbacks each start the next get, until one fails. */
    private static final class Chains implements AutoCloseable {
        private final QuorateClient client;
        private final AtomicLong successes = new AtomicLong();
        private final List<QuorateException> errors = new CopyOnWriteArrayList<>();

        Chains(final List<String> seeds, final Transport transport) {
            client = QuorateClient.builder()
                    .seeds(seeds)
                    .transport(transport)
                    .closeTransport(false)
                    .dialTimeout(Caller.PATIENCE)
                    .requestTimeout(Caller.PATIENCE)
                    .attemptTimeout(Caller.PATIENCE)
                    .connect();
            for (int i = 0; i < CHAINS; i++) {
                get(("key-" + i).getBytes(StandardCharsets.US_ASCII));
            }
        }

        private void get(final byte[] key) {
            client.callbacks().get(key, 0, key.length, CallOptions.DEFAULT, view -> {
                if (view.error() == null) {
                    successes.incrementAndGet();
                    get(key);
                } else {
                    errors.add(view.error());
                }
            });
        }

        void awaitProgress() {
            final long wanted = successes.get() + 50 * CHAINS;
            Poll.until("gets succeed", () -> successes.get() >= wanted || !errors.isEmpty());
            assertEquals(List.of(), errors);
        }

        @Override
        public void close() {
            client.close(Duration.ZERO);
            Poll.until("every chain has ended once", () -> errors.size() == CHAINS);
            errors.forEach(error -> assertInstanceOf(ClientClosedException.class, error));
            final Gauges gauges = client.metrics().gauges();
            Poll.until("nothing is in flight", () -> gauges.inFlight() + gauges.lingering() == 0);
        }
    }
}
