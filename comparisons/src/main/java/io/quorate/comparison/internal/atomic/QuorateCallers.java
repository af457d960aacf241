package io.quorate.comparison.internal.atomic;

import io.quorate.AsyncAtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.error.InDoubtException;
import io.quorate.version.Version;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Callers of atomic keys. */
final class QuorateCallers {

    private static final byte[] VALUE = FreshKeys.value();

    private QuorateCallers() {}

    /** Claims a new key each time. */
    static Caller ofNewKeys(final AsyncAtomicKeys atomic, final FreshKeys keys) {
        return end -> report(atomic.putIfAbsent(keys.next(), VALUE), end, result -> 0);
    }

    /** Replaces the version that it saw last. */
    static Caller ofOwnKey(final AsyncAtomicKeys atomic, final byte[] key) {
        final AtomicReference<@Nullable Version> last = new AtomicReference<>();
        return end -> {
            final Version expected = last.get();
            report(
                    expected == null ? atomic.putIfAbsent(key, VALUE) : atomic.replace(key, VALUE, expected),
                    end,
                    result -> {
                        last.set(result.value().version());
                        return 0;
                    });
        };
    }

    static Caller ofCounter(final AsyncAtomicKeys atomic, final byte[] key) {
        return end ->
                report(atomic.increment(key, 1), end, result -> result.value().number());
    }

    /** {@code take} sees each result, and returns its number. */
    @SuppressWarnings("FutureReturnValueIgnored") // the caller hears of the end
    private static void report(
            final CompletableFuture<AtomicResult> write,
            final Caller.End end,
            final ToLongFunction<AtomicResult> take) {
        write.whenComplete((result, error) -> {
            if (error != null) {
                end.onError(error instanceof InDoubtException, error.toString());
                return;
            }
            final long number = take.applyAsLong(result);
            if (result.applied()) {
                end.onApplied(number);
            } else {
                end.onConditionFailed();
            }
        });
    }
}
