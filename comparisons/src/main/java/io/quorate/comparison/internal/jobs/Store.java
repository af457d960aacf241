package io.quorate.comparison.internal.jobs;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One client of a cluster, used as its manual advises. All threads share it. A call that fails throws. */
interface Store extends AutoCloseable {

    /** So long that no session expires during a measurement. */
    Duration SESSION_TTL = Duration.ofMinutes(30);

    /** The window of a rate limit, and the TTL of a lock. */
    Duration SHORT_TTL = Duration.ofMinutes(1);

    @Nullable
    String get(String key);

    List<@Nullable String> getAll(List<String> keys);

    void put(String key, String value);

    void putWithTtl(String key, String value);

    /** Adds 1 to a counter, whose window begins with its first call. Returns the new count. */
    long countCall(String key);

    /** Takes a lock without waiting, and frees it if it still is the holder. Returns whether it got the lock. */
    boolean lockAndUnlock(String key);

    /** Returns a function that starts a get. The callback receives the value's length, or -1 after a failure. */
    Consumer<byte[]> asyncGet(IntConsumer callback);

    @Override
    void close();
}
