package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.OperationCallback;
import io.quorate.QuorateClient;
import io.quorate.engine.OperationView;
import io.quorate.error.OperationCancelledException;
import io.quorate.testkit.internal.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** One thread's random calls. It alone writes its key, so it knows what each get must find. All share one atomic counter. */
final class MixedCaller {
    static final long PATIENCE_S = 60;

    private static final int STEPS = 40;
    private static final int CHAIN_LENGTH = 8;

    /** On both sides of the size from which one replica sends the value. */
    private static final int MAX_PADDING = 1_000;

    private final QuorateClient client;
    private final String key;
    private final String counter;
    private final Set<Long> counts;
    private final SeededRandom random;
    private final AtomicInteger owedCallbacks = new AtomicInteger();
    private @Nullable String model;

    MixedCaller(
            final QuorateClient client,
            final String key,
            final String counter,
            final Set<Long> counts,
            final long seed) {
        this.client = client;
        this.key = key;
        this.counter = counter;
        this.counts = counts;
        this.random = new SeededRandom(seed).split(key);
    }

    void work() throws Exception {
        for (int step = 0; step < STEPS; step++) {
            final String value = key + "-" + step + "x".repeat(random.below(MAX_PADDING));
            switch (random.below(8)) {
                case 0 -> {
                    client.put(key, value);
                    model = value;
                }
                case 1 -> {
                    client.delete(key);
                    model = null;
                }
                case 2 -> {
                    model = value;
                    assertEquals(
                            value,
                            await(client.async().put(key, value).thenCompose(put -> client.async()
                                            .get(key)))
                                    .text());
                }
                case 3 -> {
                    final CompletableFuture<Void> end = new CompletableFuture<>();
                    chain(CHAIN_LENGTH, end);
                    await(end);
                }
                case 4 -> cancelGet();
                // On another key, since a cancelled put may arrive at any later time.
                case 5 -> client.async().put(key + "-cancelled", value).cancel(false);
                case 6 ->
                    assertTrue(
                            counts.add(client.atomic()
                                    .increment(counter, 1)
                                    .value()
                                    .number()),
                            "two increments gave one count");
                default -> assertEquals(model, client.get(key).text(), key);
            }
        }
        assertEquals(model, client.get(key).text(), key);
    }

    void assertOneCallbackPerCall() {
        assertEquals(0, owedCallbacks.get(), key);
    }

    private void chain(final int length, final CompletableFuture<Void> end) {
        get(end, view -> {
            assertModel(view);
            if (length == 1) {
                end.complete(null);
            } else {
                chain(length - 1, end);
            }
        });
    }

    private void cancelGet() throws Exception {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        client.callbacks().cancel(get(end, view -> {
            if (!(view.error() instanceof OperationCancelledException)) {
                assertModel(view);
            }
            end.complete(null);
        }));
        await(end);
    }

    private long get(final CompletableFuture<Void> end, final OperationCallback callback) {
        final byte[] bytes = key.getBytes(StandardCharsets.US_ASCII);
        owedCallbacks.incrementAndGet();
        return client.callbacks().get(bytes, 0, bytes.length, CallOptions.DEFAULT, view -> {
            owedCallbacks.decrementAndGet();
            try {
                callback.onDecided(view);
            } catch (final RuntimeException | AssertionError e) {
                end.completeExceptionally(e);
            }
        });
    }

    private void assertModel(final OperationView view) {
        assertNull(view.error(), key);
        final byte[] value = new byte[view.valueLength()];
        view.bytes().get(view.valueOffset(), value);
        assertEquals(model, view.exists() ? new String(value, StandardCharsets.US_ASCII) : null, key);
    }

    private static <T> T await(final Future<T> future) throws Exception {
        return future.get(PATIENCE_S, TimeUnit.SECONDS);
    }
}
