package io.quorate.cache;

import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries the generation from a miss to its put, which Spring calls apart. That saves a round trip, and a value that was loaded
 * before somebody else's clear does not outlast it. A generation that is too old only causes one more miss.
 */
final class OpenMisses {
    /** Not every miss gets its put. */
    private static final int CAPACITY = 4_096;

    /** A later put is not taken for the end of a future's load, unless its {@link AsyncCall} says so. */
    private static final long OVERLAP_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long NO_THREAD = -1;

    /** What the get before a put has learned. */
    sealed interface Reading {}

    /** {@code ofEntry} is the version of whatever the key held at its miss. */
    record Generation(Version version, @Nullable Version ofEntry) implements Reading {}

    enum NoGeneration implements Reading {
        NO_MISS,
        FAILED
    }

    /** A get with a future belongs to the thread that began it, and to the one that runs its continuations while it does so. */
    static final class FutureCall {
        /** The manager's own threads serve all callers. */
        private final long beganOn = CacheThreads.isCurrent() ? NO_THREAD : thisThread();

        private volatile long continuesOn = NO_THREAD;

        /** Only this thread's puts disregard the miss. One from elsewhere may be the end of a load that began before the clear. */
        private volatile long clearedOn = NO_THREAD;

        void continueHere(final Runnable continuations) {
            continuesOn = thisThread();
            try {
                continuations.run();
            } finally {
                if (clearedOn == continuesOn && continuesOn != beganOn) {
                    clearedOn = NO_THREAD;
                }
                continuesOn = NO_THREAD;
            }
        }
    }

    private record ThreadMiss(String name, long thread) {}

    /** {@code isInherited} if its reading is that of an earlier miss. */
    record FutureMiss(Reading reading, FutureCall call, long timeNs, boolean isInherited) {}

    private final Map<ThreadMiss, Reading> ofThreads = new LinkedHashMap<>();

    /** By name, the oldest first. None is empty. */
    private final Map<String, List<FutureMiss>> ofFutures = new LinkedHashMap<>();

    private final LongSupplier clockNs;
    private int futureCount;

    OpenMisses(final LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    synchronized void addForThisThread(final String name, final Reading reading) {
        ofThreads.put(new ThreadMiss(name, thisThread()), reading);
        if (ofThreads.size() > CAPACITY) {
            ofThreads.remove(ofThreads.keySet().iterator().next());
        }
    }

    /** {@code annotated} is null for a direct call of the cache. The miss must not refer to it, or it would keep its result reachable. */
    synchronized void addForFuture(
            final String name, final Reading reading, final FutureCall call, final @Nullable AsyncCall annotated) {
        final long nowNs = clockNs.getAsLong();
        final FutureMiss added = new FutureMiss(reading, call, nowNs, false);
        if (annotated != null) {
            annotated.addMiss(name, added);
            if (reading == NoGeneration.FAILED) {
                return;
            }
        }
        final List<FutureMiss> open = ofFutures.computeIfAbsent(name, same -> new ArrayList<>(1));
        open.add(added);
        futureCount++;
        while (nowNs - open.get(0).timeNs() > OVERLAP_NS) {
            open.remove(0);
            futureCount--;
        }
        if (futureCount > CAPACITY) {
            remove(ofFutures.keySet().iterator().next(), miss -> true);
        }
    }

    synchronized Reading take(final String name) {
        final AsyncCall annotated = AsyncCall.current();
        if (annotated == null) {
            final Reading own = ofThreads.remove(new ThreadMiss(name, thisThread()));
            return own == null ? takeOldest(name) : own;
        }
        final FutureMiss own = annotated.takeMiss(name);
        if (own == null) {
            return Objects.requireNonNullElse(
                    ofThreads.remove(new ThreadMiss(name, thisThread())), NoGeneration.NO_MISS);
        }
        remove(name, miss -> miss.call() == own.call());
        return own.call().clearedOn == thisThread() ? NoGeneration.NO_MISS : own.reading();
    }

    /**
     * This put may belong to any open miss, so the others inherit the oldest generation. They pass it on to no later miss: a popular key would
     * never be cached.
     */
    private Reading takeOldest(final String name) {
        final List<FutureMiss> open = ofFutures.getOrDefault(name, List.of());
        final FutureMiss oldest = open.stream()
                .filter(miss -> miss.call().clearedOn != thisThread())
                .reduce((earlier, later) -> earlier.reading() instanceof Generation ? earlier : later)
                .orElse(null);
        if (oldest == null) {
            return NoGeneration.NO_MISS;
        }
        if (!oldest.isInherited()) {
            open.replaceAll(
                    miss -> hasSameGeneration(miss.reading(), oldest.reading()) || miss.timeNs() - oldest.timeNs() < 0
                            ? miss
                            : new FutureMiss(oldest.reading(), miss.call(), miss.timeNs(), true));
        }
        final long nowNs = clockNs.getAsLong();
        remove(name, miss -> miss.call() == oldest.call() || nowNs - miss.timeNs() > OVERLAP_NS);
        return oldest.reading();
    }

    private static boolean hasSameGeneration(final Reading one, final Reading other) {
        if (one instanceof Generation first && other instanceof Generation second) {
            return first.version().equals(second.version());
        }
        return one.equals(other);
    }

    /** After its own clear, a thread can refill the cache. */
    synchronized void forgetOfThisThread() {
        final long thread = thisThread();
        ofThreads.keySet().removeIf(miss -> miss.thread() == thread);
        ofFutures.values().stream()
                .flatMap(List::stream)
                .map(FutureMiss::call)
                .filter(call -> call.beganOn == thread || call.continuesOn == thread)
                .forEach(call -> call.clearedOn = thread);
    }

    private void remove(final String name, final Predicate<FutureMiss> isOver) {
        ofFutures.computeIfPresent(name, (same, open) -> {
            futureCount -= open.size();
            open.removeIf(isOver);
            futureCount += open.size();
            return open.isEmpty() ? null : open;
        });
    }

    private static long thisThread() {
        return Integer.toUnsignedLong(System.identityHashCode(Thread.currentThread()));
    }
}
