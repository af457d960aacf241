package io.quorate;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.ValidationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The gets of many atomic keys. They start in waves of the client's batch concurrency, so the requests of a wave share frames
 * and one round trip. One timeout covers all.
 *
 * <p><b>Threads.</b> One at a time: a wave starts when the one before it has ended.
 *
 * @param <K> the kind of key
 */
final class AtomicGets<K> {

    private final AtomicCalls calls;
    private final List<K> keys;
    private final Function<K, byte[]> encode;
    private final List<KeyResult<AtomicValue>> results;
    private final long deadlineNs;
    private volatile boolean isCancelled;

    private AtomicGets(final AtomicCalls calls, final List<K> keys, final Function<K, byte[]> encode) {
        this.calls = calls;
        this.keys = keys;
        this.encode = encode;
        this.results = new ArrayList<>(keys.size());
        this.deadlineNs = calls.calls().env().nowNs() + calls.timeoutNs();
    }

    static AtomicGets<String> ofText(final AtomicCalls calls, final Collection<String> keys) {
        return new AtomicGets<>(
                calls, keys.stream().map(AtomicGets::checked).distinct().toList(), calls::key);
    }

    static AtomicGets<byte[]> ofBytes(final AtomicCalls calls, final List<byte[]> keys) {
        return new AtomicGets<>(
                calls, keys.stream().map(key -> checked(key).clone()).toList(), Function.identity());
    }

    private static <K> K checked(final K key) {
        return Objects.requireNonNull(key, "a key is null, so nothing was read: leave it out");
    }

    /** Starts every wave on the calling thread, which may have to wait for capacity. */
    AtomicGets<K> await(final BlockingCalls blocking, final String what) {
        blocking.check(what);
        while (results.size() < keys.size()) {
            blocking.await(startWave(), calls.timeoutNs(), what);
        }
        return this;
    }

    <R> CompletableFuture<R> start(final Function<AtomicGets<K>, R> reader) {
        final ManagedFuture<R> whole =
                new ManagedFuture<>(calls.calls(), calls.options().executor());
        whole.onAbort(() -> {
            isCancelled = true;
            whole.reject(cancelled());
        });
        proceed(whole, reader);
        return whole;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a fault ends the whole
    private <R> void proceed(final ManagedFuture<R> whole, final Function<AtomicGets<K>, R> reader) {
        // A loop for waves that end at once, which would otherwise overflow the stack.
        while (results.size() < keys.size()) {
            final CompletableFuture<?> wave = startWave();
            if (!wave.isDone() || wave.isCompletedExceptionally()) {
                wave.thenRun(() -> proceed(whole, reader)).exceptionally(fault -> {
                    whole.reject(fault);
                    return null;
                });
                return;
            }
        }
        whole.resolve(reader.apply(this));
    }

    /** Its future ends when the results have been added. */
    @SuppressWarnings("FutureReturnValueIgnored") // a fault ends the wave
    private ManagedFuture<Boolean> startWave() {
        final ManagedFuture<Boolean> wave = new ManagedFuture<>(calls.calls(), null);
        final int first = results.size();
        if (isCancelled || leftNs() <= 0) {
            results.addAll(Collections.nCopies(
                    keys.size() - first, new KeyResult<>(null, isCancelled ? cancelled() : overdue())));
            wave.resolve(true);
            return wave;
        }
        final List<CompletableFuture<AtomicValue>> gets =
                keys.subList(first, Math.min(keys.size(), first + calls.calls().batchConcurrency())).stream()
                        .map(this::get)
                        .toList();
        wave.onAbort(() -> {
            isCancelled = true;
            gets.forEach(get -> get.cancel(false));
        });
        CompletableFuture.allOf(gets.toArray(CompletableFuture<?>[]::new)).whenComplete((none, anyError) -> {
            try {
                gets.forEach(get -> results.add(resultOf(get)));
                wave.resolve(true);
            } catch (final Throwable fault) {
                wave.reject(fault);
            }
        });
        return wave;
    }

    private CompletableFuture<AtomicValue> get(final K key) {
        try {
            return calls.with(CallOptions.DEFAULT.withTimeout(Duration.ofNanos(Math.max(1, leftNs()))))
                    .get(encode.apply(key));
        } catch (final ValidationException invalid) {
            return CompletableFuture.failedFuture(invalid);
        }
    }

    private static KeyResult<AtomicValue> resultOf(final CompletableFuture<AtomicValue> get) {
        try {
            return get.isCancelled() ? new KeyResult<>(null, cancelled()) : new KeyResult<>(get.join(), null);
        } catch (final CompletionException e) {
            if (e.getCause() instanceof QuorateException error) {
                return new KeyResult<>(null, error);
            }
            throw e;
        }
    }

    private long leftNs() {
        return deadlineNs - calls.calls().env().nowNs();
    }

    private static QuorateException cancelled() {
        return new OperationCancelledException("the read of many atomic keys was cancelled", ErrorDetails.TRANSIENT);
    }

    private QuorateException overdue() {
        return new QuorumNotMetException(
                "the atomic get was not started: the timeout of " + TimeUnit.NANOSECONDS.toMillis(calls.timeoutNs())
                        + " ms for " + keys.size() + " keys had passed; read fewer, or raise it",
                QuorumNotMetException.Reason.DEADLINE,
                0,
                0,
                ErrorDetails.TRANSIENT);
    }

    List<KeyResult<AtomicValue>> toList() {
        return Collections.unmodifiableList(results);
    }

    Map<K, KeyResult<AtomicValue>> toMap() {
        final Map<K, KeyResult<AtomicValue>> byKey = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            byKey.put(keys.get(i), results.get(i));
        }
        return Collections.unmodifiableMap(byKey);
    }
}
