package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Gauges;
import io.quorate.metrics.OperationKind;
import io.quorate.testkit.internal.Poll;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** One client whose user code misbehaves, while other threads make random calls and check their answers. */
final class UserCodeRun {
    static final Duration TIMEOUT = Duration.ofMillis(500);

    /** As docs/client.md states it. */
    private static final Duration BOUND = TIMEOUT.plusSeconds(1);

    private static final int CALLERS = 3;
    private static final int CALLS_BESIDE = 3;
    private static final CallOptions OPTIONS = CallOptions.DEFAULT.withTimeout(TIMEOUT);

    enum Place {
        CALLBACK,
        CONTINUATION,
        ATOMIC_CONTINUATION,
        TIMEOUT_CONTINUATION,
        UPDATE_FUNCTION,
        CODEC,
        LISTENER
    }

    enum Behaviour {
        BLOCK,
        THROW,
        CALL_BACK_IN
    }

    private final Place place;
    private final Behaviour behaviour;
    private final SplittableRandom random;
    private final String prefix = UUID.randomUUID() + "-";
    private final Semaphore misdeeds = new Semaphore(0);
    private final CompletableFuture<Void> hasMisbehaved = new CompletableFuture<>();
    private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();
    private final Map<String, Boolean> isWritten = new ConcurrentHashMap<>();
    private final AtomicInteger keys = new AtomicInteger();
    private final AtomicInteger secondAnswers = new AtomicInteger();
    private volatile QuorateClient client;

    UserCodeRun(final Place place, final Behaviour behaviour, final long seed) {
        this.place = place;
        this.behaviour = behaviour;
        this.random = new SplittableRandom(seed);
    }

    void run(final QuorateClientBuilder builder, final ExecutorService threads) throws Exception {
        try (QuorateClient connected = builder.listener(place == Place.LISTENER ? listener() : ClientListener.NONE)
                .connect()) {
            client = connected;
            final List<Future<?>> triggers = new ArrayList<>();
            try {
                final List<Future<?>> calls = new ArrayList<>();
                for (int i = 0; i < CALLERS; i++) {
                    final SplittableRandom own = random.split();
                    calls.add(threads.submit(() -> callRandomly(own)));
                }
                for (int left = 1 + random.nextInt(8); left > 0; left--) {
                    misdeeds.release();
                    triggers.add(threads.submit(this::trigger));
                }
                awaitAll(calls);
            } finally {
                mayReturn.complete(null);
            }
            awaitAll(triggers);
            checkAfterwards();
        } catch (final ExecutionException | TimeoutException | AssertionError e) {
            throw new AssertionError(place + " " + behaviour + ": " + e, e);
        }
    }

    private static void awaitAll(final List<Future<?>> futures) throws Exception {
        for (final Future<?> future : futures) {
            future.get(30, TimeUnit.SECONDS);
        }
    }

    private void misbehave() {
        // A listener also hears a caller's own call, on that caller's thread.
        if ((place == Place.LISTENER && callers.contains(Thread.currentThread())) || !misdeeds.tryAcquire()) {
            return;
        }
        hasMisbehaved.complete(null);
        switch (behaviour) {
            case BLOCK -> mayReturn.join();
            case THROW -> throw new IllegalStateException("thrown by the test");
            case CALL_BACK_IN -> {
                client.async().put(prefix + "inner", "v").cancel(true);
                // A future of the JDK hides from the client that its own thread waits.
                CompletableFuture.allOf(
                                client.async().get(bytes(prefix + "inner"), OPTIONS),
                                client.atomic().async().with(OPTIONS).increment(prefix + "inner", 1))
                        .exceptionally(error -> null)
                        .join();
                client.get(prefix + "inner");
            }
        }
    }

    private <T> T misbehaveAndReturn(final T value) {
        misbehave();
        return value;
    }

    private ClientListener listener() {
        final int event = random.nextInt(3);
        return new ClientListener() {
            @Override
            public void onSuccess(final OperationKind operation, final long latencyNs) {
                if (event == (operation == OperationKind.ATOMIC_WRITE ? 0 : 1)) {
                    misbehave();
                }
            }

            @Override
            public void onLateReply(final String node, final long latencyNs) {
                if (event == 2) {
                    misbehave();
                }
            }
        };
    }

    private void trigger() {
        do {
            try {
                start(prefix + keys.incrementAndGet()).join();
            } catch (final QuorateException | CompletionException | IllegalStateException e) {
                // The call whose code misbehaves may fail.
            }
        } while (!hasMisbehaved.isDone() && !mayReturn.isDone());
    }

    private CompletableFuture<?> start(final String key) {
        return switch (place) {
            case CALLBACK -> byCallback(key, this::misbehave);
            case CONTINUATION -> client.async().put(key, "v").thenRun(this::misbehave);
            case ATOMIC_CONTINUATION ->
                client.atomic().async().increment(key, 1).thenRun(this::misbehave);
            case TIMEOUT_CONTINUATION ->
                client.async()
                        .get(bytes(key), OPTIONS.withTimeout(Duration.ofMillis(1)))
                        .whenComplete((result, error) -> misbehave());
            case UPDATE_FUNCTION -> client.atomic().async().update(key, before -> misbehaveAndReturn("v"));
            case CODEC ->
                CompletableFuture.completedFuture(client.atomic()
                        .map("codec", Codec.<byte[]>of(this::misbehaveAndReturn, value -> value))
                        .update(key, before -> bytes("v")));
            case LISTENER ->
                CompletableFuture.allOf(
                        client.atomic().async().increment(key, 1),
                        client.async().put(key, "v"));
        };
    }

    private CompletableFuture<?> byCallback(final String key, final Runnable then) {
        final CompletableFuture<?> end = new CompletableFuture<>();
        final byte[] bytes = bytes(key);
        client.callbacks().put(bytes, 0, bytes.length, bytes, 0, 1, OPTIONS, view -> {
            if (!(view.error() == null ? end.complete(null) : end.completeExceptionally(view.error()))) {
                secondAnswers.incrementAndGet();
            }
            then.run();
        });
        return end;
    }

    private void callRandomly(final SplittableRandom own) {
        callers.add(Thread.currentThread());
        for (int beside = 0; beside < CALLS_BESIDE && !mayReturn.isDone(); ) {
            beside += hasMisbehaved.isDone() ? 1 : 0;
            final int kind = own.nextInt(7);
            final String key = prefix + keys.incrementAndGet();
            final long startNs = System.nanoTime();
            try {
                write(kind, key);
                isWritten.put(key, true);
            } catch (final RuntimeException e) {
                final Throwable error = e instanceof CompletionException ? e.getCause() : e;
                if (assertInstanceOf(QuorateException.class, error).outcome() == Outcome.NOT_APPLIED) {
                    isWritten.put(key, false);
                }
            }
            final Duration took = Duration.ofNanos(System.nanoTime() - startNs);
            assertTrue(took.compareTo(BOUND) <= 0, () -> "a call of kind " + kind + " took " + took);
        }
        callers.remove(Thread.currentThread());
    }

    private void write(final int kind, final String key) {
        switch (kind) {
            case 0 -> client.put(bytes(key), bytes("v"), OPTIONS);
            case 1 -> client.async().put(bytes(key), bytes("v"), OPTIONS).join();
            case 2 -> byCallback(key, () -> {}).join();
            case 3 ->
                client.putAll(Map.of(key, "v", key + "+", "v"), OPTIONS)
                        .get(key)
                        .orElseThrow();
            case 4 -> client.atomic().with(OPTIONS).increment(key, 1);
            case 5 -> client.atomic().async().with(OPTIONS).increment(key, 1).join();
            default -> client.atomic().with(OPTIONS).update(key, before -> before == null ? "1" : "twice");
        }
    }

    private void checkAfterwards() {
        misdeeds.drainPermits();
        final Gauges gauges = client.metrics().gauges();
        Poll.until(
                "the client is idle",
                () -> gauges.inFlight() + gauges.inFlightBytes() + gauges.lingering() + gauges.stuckThreads() == 0);
        client.put(prefix + "after", "v");
        assertEquals(1, client.atomic().increment(prefix + "after", 1).value().number());
        isWritten.forEach((key, expected) -> assertEquals(
                expected,
                client.get(key).text() != null
                        || "1".equals(client.atomic().get(key).text()),
                key));
        assertEquals(0, secondAnswers.get());
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
