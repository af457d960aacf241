package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.RecordingListener;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.LentLoop;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** One connection of a transport of its own, and what it has been told. */
final class Caller implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(30);
    static final long PATIENCE_NS = PATIENCE.toNanos();

    final RecordingListener listener = new RecordingListener();
    final ReplicaConnection connection;
    private final Transport transport;
    private long lastId;

    Caller(final String address) {
        this(address, options -> options);
    }

    Caller(final String address, final UnaryOperator<DirectTransportOptions.Builder> options) {
        this(
                DirectTransport.create(
                        options.apply(DirectTransportOptions.builder().dialTimeout(PATIENCE))
                                .build()),
                NodeDescriptor.of(address));
    }

    Caller(final Transport transport, final NodeDescriptor node) {
        this.transport = transport;
        this.connection = transport.open(node, listener);
    }

    static TestRequest read(final String key) {
        return TestRequest.read(key.getBytes(StandardCharsets.US_ASCII));
    }

    static TestRequest store(final String key, final byte[] value, final long timestamp) {
        return TestRequest.store(key.getBytes(StandardCharsets.US_ASCII), value, new Version(timestamp, 1));
    }

    Caller dial() {
        connection.connect();
        Poll.until("a state is told", () -> !listener.states().isEmpty());
        assertEquals(List.of(ReplicaListener.CONNECTED), listener.states(), listener.details()::toString);
        return this;
    }

    /** Returns the cause. */
    String dialInVain() {
        connection.connect();
        return awaitDisconnected();
    }

    /** Returns the cause. */
    String awaitDisconnected() {
        listener.awaitState(ReplicaListener.DISCONNECTED, PATIENCE_NS);
        return listener.details().get(listener.states().lastIndexOf(ReplicaListener.DISCONNECTED));
    }

    int trySend(final ReplicaRequest request, final long timeoutNs) {
        final int result = connection.send(++lastId, request, System.nanoTime() + timeoutNs);
        connection.flush();
        return result;
    }

    long post(final ReplicaRequest request, final long timeoutNs) {
        assertEquals(ReplicaConnection.ACCEPTED, trySend(request, timeoutNs));
        return lastId;
    }

    long post(final ReplicaRequest request) {
        return post(request, PATIENCE_NS);
    }

    int sendOn(final LentLoop loop, final long id, final ReplicaRequest request) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            final int result = connection.send(id, request, System.nanoTime() + PATIENCE_NS);
                            connection.flush();
                            return result;
                        },
                        loop::offer)
                .orTimeout(PATIENCE_NS, TimeUnit.NANOSECONDS)
                .join();
    }

    CallEnd await(final long id) {
        return listener.await(id, PATIENCE_NS);
    }

    TestReply reply(final long id) {
        final CallEnd end = await(id);
        assertNotNull(end.reply(), end::detail);
        return end.reply();
    }

    TestReply ask(final ReplicaRequest request) {
        return reply(post(request));
    }

    /** Returns the detail. */
    String assertFails(final long id, final int fate, final int code) {
        final CallEnd end = await(id);
        assertEquals(List.of(fate, code), List.of(end.fate(), end.code()), end::detail);
        return end.detail();
    }

    @Override
    public void close() {
        transport.close();
        assertEquals(List.of(), listener.repeated());
    }
}
