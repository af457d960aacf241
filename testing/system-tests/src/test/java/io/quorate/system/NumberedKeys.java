package io.quorate.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Many keys of 12 bytes, with values of 100 random letters that follow from their numbers. */
public final class NumberedKeys {
    private static final int IN_FLIGHT = 1_000;

    private NumberedKeys() {}

    public static String key(final int number) {
        return "k-" + (1_000_000_000 + number);
    }

    public static String value(final int number) {
        final SplittableRandom random = new SplittableRandom(number);
        final char[] letters = new char[100];
        for (int i = 0; i < letters.length; i++) {
            letters[i] = (char) ('a' + random.nextInt(26));
        }
        return new String(letters);
    }

    public static void put(final QuorateClient client, final int count) {
        forEach(count, number -> client.async().put(key(number), value(number)));
    }

    /** Fails unless each key has the expected value. */
    public static void check(
            final QuorateClient client, final int count, final IntFunction<@Nullable String> expected) {
        forEach(count, number -> client.async()
                .get(key(number))
                .thenAccept(found -> assertEquals(expected.apply(number), found.text(), key(number))));
    }

    /** Makes an operation for each number, many at a time. All must succeed. */
    public static void forEach(final int count, final IntFunction<CompletableFuture<?>> operation) {
        final List<CompletableFuture<?>> underWay = new ArrayList<>();
        final AtomicInteger next = new AtomicInteger();
        for (int i = 0; i < IN_FLIGHT; i++) {
            final CompletableFuture<Boolean> end = new CompletableFuture<>();
            underWay.add(end);
            chain(next, count, operation, end);
        }
        underWay.forEach(CompletableFuture::join);
    }

    /** Each begins where the last one ends, on the transport's thread, so that many leave in one frame. */
    @SuppressWarnings("FutureReturnValueIgnored") // the end tells
    private static void chain(
            final AtomicInteger next,
            final int count,
            final IntFunction<CompletableFuture<?>> operation,
            final CompletableFuture<Boolean> end) {
        final int number = next.getAndIncrement();
        if (number >= count) {
            end.complete(true);
            return;
        }
        operation
                .apply(number)
                .thenRun(() -> chain(next, count, operation, end))
                .whenComplete((done, error) -> {
                    if (error != null) {
                        end.completeExceptionally(error);
                    }
                });
    }
}
