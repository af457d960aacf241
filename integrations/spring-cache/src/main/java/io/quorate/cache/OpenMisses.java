package io.quorate.cache;

import io.quorate.version.Version;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Carries the generation from a miss to its put, which Spring calls apart. That saves a round trip, and a value that was loaded
 * before a clear does not outlast it. A generation that is too old only causes one more miss.
 */
final class OpenMisses {
    /** Not every miss gets its put. */
    private static final int CAPACITY = 4_096;

    private static final long ANY_THREAD = -1;

    private record Miss(String name, long thread) {}

    private final Map<Miss, Version> generations = new LinkedHashMap<>();

    synchronized void addForThisThread(final String name, final Version generation) {
        generations.put(ofThisThread(name), generation);
        trim();
    }

    /** Nobody can tell which put belongs to which future, so the oldest miss counts. */
    synchronized void addForFuture(final String name, final Version generation) {
        generations.putIfAbsent(new Miss(name, ANY_THREAD), generation);
        trim();
    }

    synchronized @Nullable Version take(final String name) {
        final Version own = generations.remove(ofThisThread(name));
        return own == null ? generations.remove(new Miss(name, ANY_THREAD)) : own;
    }

    private static Miss ofThisThread(final String name) {
        return new Miss(name, Integer.toUnsignedLong(System.identityHashCode(Thread.currentThread())));
    }

    private void trim() {
        if (generations.size() > CAPACITY) {
            generations.remove(generations.keySet().iterator().next());
        }
    }
}
