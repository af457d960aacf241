package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.testkit.internal.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Writes keys, and knows what gets may answer: the last acknowledged write of a key, or a later one that is in doubt. One thread. */
final class ExpectedValues {
    private static final List<String> KEYS =
            IntStream.range(0, 60).mapToObj(number -> "key-" + number).toList();
    private static final CallOptions BRIEF = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(400));
    private static final long LIMIT_S = 120;

    private final Random random;
    /** Empty stands for absent. */
    private final Map<String, List<Optional<String>>> allowed = new HashMap<>();

    private long valueCount;
    private long acknowledgedCount;
    private long checkedCount;

    ExpectedValues(final Random random) {
        this.random = random;
    }

    void clear() {
        allowed.clear();
    }

    void putAll(final QuorateClient client) throws InterruptedException {
        untilAllSucceed(keys -> write(client, keys, false));
    }

    /** Puts or deletes some keys. Any of that may fail. */
    void write(final QuorateClient client) {
        write(
                client,
                new ArrayList<>(
                        KEYS.stream().filter(key -> random.nextInt(4) == 0).toList()),
                true);
    }

    /** Any get may fail, but none may be wrong. */
    void readSome(final QuorateClient client) {
        read(client, new ArrayList<>(KEYS));
    }

    void readAll(final QuorateClient client) throws InterruptedException {
        untilAllSucceed(keys -> read(client, keys));
    }

    private static void untilAllSucceed(final Predicate<List<String>> attempt) throws InterruptedException {
        final List<String> left = new ArrayList<>(KEYS);
        assertTrue(Poll.withinSeconds(LIMIT_S, () -> attempt.test(left)), () -> "operations still fail on " + left);
    }

    /** Removes the keys that have succeeded, and returns whether all have. */
    private boolean write(final QuorateClient client, final List<String> keys, final boolean deletes) {
        final Map<String, CompletableFuture<?>> ends = new HashMap<>();
        final Map<String, Optional<String>> written = new HashMap<>();
        for (final String key : keys) {
            final Optional<String> value =
                    deletes && random.nextInt(5) == 0 ? Optional.empty() : Optional.of("value-" + ++valueCount);
            written.put(key, value);
            ends.put(
                    key,
                    value.isEmpty()
                            ? client.async().delete(key, BRIEF)
                            : client.async().put(key, value.get(), BRIEF));
        }
        keys.removeIf(key -> {
            final boolean isAcknowledged = succeeds(ends.get(key));
            final List<Optional<String>> values = allowed.computeIfAbsent(key, none -> new ArrayList<>());
            if (isAcknowledged) {
                values.clear();
                acknowledgedCount++;
            }
            values.add(written.get(key));
            return isAcknowledged;
        });
        return keys.isEmpty();
    }

    private boolean read(final QuorateClient client, final List<String> keys) {
        final Map<String, CompletableFuture<Optional<String>>> ends = new HashMap<>();
        keys.forEach(key ->
                ends.put(key, client.async().get(key, BRIEF).thenApply(found -> Optional.ofNullable(found.text()))));
        keys.removeIf(key -> {
            if (!succeeds(ends.get(key))) {
                return false;
            }
            final Optional<String> found = ends.get(key).join();
            assertTrue(
                    allowed.get(key).contains(found), () -> key + " is " + found + " instead of " + allowed.get(key));
            checkedCount++;
            return true;
        });
        return keys.isEmpty();
    }

    private static boolean succeeds(final CompletableFuture<?> operation) {
        final Throwable error = operation.handle((result, thrown) -> thrown).join();
        if (error != null && !(error instanceof QuorateException) && !(error.getCause() instanceof QuorateException)) {
            throw new AssertionError(error);
        }
        return error == null;
    }

    @Override
    public String toString() {
        return acknowledgedCount + " writes acknowledged, " + checkedCount + " gets checked";
    }
}
