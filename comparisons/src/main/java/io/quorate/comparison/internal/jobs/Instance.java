package io.quorate.comparison.internal.jobs;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One instance of an application, with clients of its own. Thread-safe; calls block, and throw if they fail. */
interface Instance extends AutoCloseable {
    /** The calls that a rate limit allows per window. */
    int LIMIT = 100;
    /** The same as in the script for Redis. */
    Duration WINDOW = Store.SHORT_TTL;
    /** Also the TTL of a lease. */
    Duration LOCK_WAIT = Duration.ofSeconds(30);

    /** Values by their keys. */
    record Rows(Function<String, @Nullable String> get, BiConsumer<String, String> put) {}

    Rows remote();

    Rows cached();

    long increment(String key);

    boolean allowsByIncrement(String key);

    boolean allowsByLimiter(String key);

    void withFairLock(String name, Runnable work);

    @Override
    void close();
}
