package io.quorate.load.target;

import io.quorate.AsyncAtomicKeys;
import io.quorate.error.QuorateException;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** One operation after the other on counters that are atomic keys. */
final class AtomicCounterCall {

    private final AsyncAtomicKeys keys;
    private final Target.Completion completion;

    AtomicCounterCall(final AsyncAtomicKeys keys, final Target.Completion completion) {
        this.keys = keys;
        this.completion = completion;
    }

    void get(final byte[] key) {
        endWith(keys.get(key), value -> completion.onCounter(value.number(), false));
    }

    void delete(final byte[] key) {
        endWith(keys.delete(key), result -> {});
    }

    /** Compares values, since the load knows no versions. The round is that of {@code replace}. */
    void compareAndSet(final byte[] key, final long expected) {
        final byte[] before = expected == 0 ? null : digits(expected);
        final byte[] after = digits(expected + 1);
        endWith(
                keys.update(key, present -> Arrays.equals(present, before) ? after : present),
                result -> completion.onCounter(
                        result.value().number(), Arrays.equals(result.previous().bytes(), before)));
    }

    void increment(final byte[] key) {
        endWith(
                keys.increment(key, 1),
                result -> completion.onCounter(result.value().number(), result.applied()));
    }

    private static byte[] digits(final long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the completion hears of the end
    private <T> void endWith(final CompletableFuture<T> operation, final Consumer<T> report) {
        operation.thenAccept(report).whenComplete((nothing, thrown) -> {
            final Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            if (cause == null) {
                completion.onDone(Outcome.OK, null);
            } else if (cause instanceof QuorateException error) {
                completion.onDone(Outcomes.of(error), error.getMessage());
            } else {
                completion.onDone(Outcome.FAULT, cause.toString());
            }
        });
    }
}
