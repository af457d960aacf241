package io.quorate.target.hazelcast.internal;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapDeleteCodec;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.client.impl.protocol.codec.MapSetCodec;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.SerializationConstants;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One operation at a time. Whoever takes the request out of {@code current} ends the operation: its answer or its deadline. */
final class MapCall implements Target.Call {

    /** Hazelcast asks for it to find the owner of locks; there are none. */
    static final long THREAD_ID = 1;

    static final long NO_EXPIRY = -1;
    private static final long SECOND_MS = 1_000;
    private static final int GET = 0;
    private static final int PUT = 1;
    private static final int DELETE = 2;

    private final HazelcastClientInstanceImpl client;
    private final String map;
    private final long retryMs;
    private final Target.Completion completion;
    private final AtomicReference<@Nullable MapRequest> current = new AtomicReference<>();
    private final Consumer<ClientMessage> whenRead = this::onRead;
    private final Consumer<ClientMessage> whenWritten = this::onWritten;

    MapCall(
            final HazelcastClientInstanceImpl client,
            final String map,
            final long retryMs,
            final Target.Completion completion) {
        this.client = client;
        this.map = map;
        this.retryMs = retryMs;
        this.completion = completion;
    }

    @Override
    public void get(final byte[] key) {
        begin(key, null, NO_EXPIRY, GET);
    }

    @Override
    public void put(final byte[] key, final byte[] value, final int valueLength) {
        begin(key, exactly(value, valueLength), NO_EXPIRY, PUT);
    }

    /** Members keep times in whole seconds, and round down. */
    @Override
    public void putExpiring(final byte[] key, final byte[] value, final int valueLength, final long ttlMs) {
        begin(key, exactly(value, valueLength), (ttlMs + 2 * SECOND_MS - 1) / SECOND_MS * SECOND_MS, PUT);
    }

    private static byte[] exactly(final byte[] value, final int valueLength) {
        return valueLength == value.length ? value : Arrays.copyOf(value, valueLength);
    }

    @Override
    public void delete(final byte[] key) {
        begin(key, null, NO_EXPIRY, DELETE);
    }

    @Override
    public void getCounter(final byte[] key) {
        onCounter(key, CounterSteps::get);
    }

    @Override
    public void compareAndSet(final byte[] key, final long expected) {
        onCounter(key, steps -> steps.compareAndSet(expected));
    }

    @Override
    public void increment(final byte[] key) {
        onCounter(key, CounterSteps::increment);
    }

    private void onCounter(final byte[] key, final Consumer<CounterSteps> operation) {
        try {
            operation.accept(new CounterSteps(this, client.getSerializationService(), map, key, completion));
        } catch (final RuntimeException e) {
            end(e);
        }
    }

    private void begin(final byte[] key, final byte @Nullable [] value, final long ttlMs, final int kind) {
        final Data name;
        final ClientMessage message;
        try {
            name = client.getSerializationService().toData(key);
            message = switch (kind) {
                case PUT ->
                    MapSetCodec.encodeRequest(
                            map, name, client.getSerializationService().toData(value), THREAD_ID, ttlMs);
                case DELETE -> MapDeleteCodec.encodeRequest(map, name, THREAD_ID);
                default -> MapGetCodec.encodeRequest(map, name, THREAD_ID);
            };
        } catch (final RuntimeException e) {
            end(e);
            return;
        }
        send(name, message, System.nanoTime(), kind == GET ? whenRead : whenWritten);
    }

    /** Sends a request of the operation that began at {@code startNs}. A failure ends the operation. */
    @SuppressWarnings("FutureReturnValueIgnored") // the request itself hears of its end
    void send(
            final Data name, final ClientMessage message, final long startNs, final Consumer<ClientMessage> onAnswer) {
        final MapRequest request;
        try {
            final int partition = client.getClientPartitionService().getPartitionId(name);
            request = new MapRequest(this, client, message, map, partition, startNs, onAnswer, retryMs);
        } catch (final RuntimeException e) {
            // The client is closed, or connects to a new cluster.
            end(e);
            return;
        }
        current.set(request);
        try {
            request.invoke();
        } catch (final RuntimeException e) {
            onFailure(request, e);
        }
    }

    void onReply(final MapRequest request, final ClientMessage response) {
        if (current.compareAndSet(request, null)) {
            request.onAnswer().accept(response);
        }
    }

    private void onRead(final ClientMessage response) {
        final Data found = MapGetCodec.decodeResponse(response);
        if (found != null && found.getType() != SerializationConstants.CONSTANT_TYPE_BYTE_ARRAY) {
            completion.onDone(Outcome.REFUSED, "the key holds something else than bytes: use another map");
            return;
        }
        final byte[] value = client.getSerializationService().toObject(found);
        if (value == null) {
            completion.onDone(Outcome.ABSENT, null);
            return;
        }
        completion.onValue(ByteBuffer.wrap(value), 0, value.length);
        completion.onDone(Outcome.OK, null);
    }

    private void onWritten(final ClientMessage unused) {
        completion.onDone(Outcome.OK, null);
    }

    void onFailure(final MapRequest request, final Throwable thrown) {
        if (current.compareAndSet(request, null)) {
            end(thrown);
        }
    }

    private void end(final Throwable thrown) {
        final Throwable cause = Failures.cause(thrown);
        completion.onDone(
                client.getLifecycleService().isRunning() ? Failures.outcome(cause) : Outcome.ABORTED,
                Failures.text(cause));
    }

    /** Ends the operation if it has taken too long. */
    void expire(final long nowNs, final long timeoutNs) {
        final MapRequest request = current.get();
        if (request != null && nowNs - request.startNs() >= timeoutNs && current.compareAndSet(request, null)) {
            completion.onDone(Outcome.TIMEOUT, "no answer in time");
        }
    }
}
