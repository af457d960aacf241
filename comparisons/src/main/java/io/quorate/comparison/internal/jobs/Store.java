package io.quorate.comparison.internal.jobs;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A client that can do every job. */
interface Store extends BasicStore {

    /** So long that no session expires during a measurement. */
    Duration SESSION_TTL = Duration.ofMinutes(30);

    /** The window of a rate limit, and the TTL of a lock. */
    Duration SHORT_TTL = Duration.ofMinutes(1);

    List<@Nullable String> getAll(List<String> keys);

    void putAll(Map<String, String> entries);

    void putWithTtl(String key, String value);

    /** Adds 1 to a counter, whose window begins with its first call. Returns the new count. */
    long countCall(String key);

    /** Returns a function that starts a get. The callback receives the value's length, or -1 after a failure. */
    Consumer<byte[]> asyncGet(IntConsumer callback);
}
