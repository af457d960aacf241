package io.quorate.comparison.internal.jobs;

import org.jspecify.annotations.Nullable;

/** One client of a cluster, used as its manual advises. All threads share it. A call that fails throws. */
interface BasicStore extends AutoCloseable {

    @Nullable
    String get(String key);

    /** The key exists. */
    void put(String key, String value);

    /** Creates a key, with one winner among rivals. Returns whether the key was absent. */
    boolean claim(String key, String value);

    /** Takes the lock of a key that exists, without waiting, and frees it if it still is the holder. Returns whether it got the lock. */
    boolean lockAndUnlock(String key);

    /** Creates a key for gets and puts. */
    default void create(final String key, final String value) {
        put(key, value);
    }

    @Override
    void close();
}
