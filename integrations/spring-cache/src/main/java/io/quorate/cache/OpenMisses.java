package io.quorate.cache;

import io.quorate.version.Version;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Carries the generation from a miss to its put, which Spring calls apart. That saves a round trip, and a value that was loaded
 * before somebody else's clear does not outlast it. A generation that is too old only causes one more miss.
 */
final class OpenMisses {
    /** Not every miss gets its put. */
    private static final int CAPACITY = 4_096;

    /** For so long, a future that never puts can keep its key out of the cache after a clear. */
    private static final long OVERLAP_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long NO_THREAD = -1;

    /** What the get before a put has learned. */
    sealed interface Reading {}

    record Generation(Version version) implements Reading {}

    enum NoGeneration implements Reading {
        NO_MISS,
        TIMED_OUT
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

    private record FutureMiss(Reading reading, FutureCall call, long timeNs) {}

    private final Map<ThreadMiss, Reading> ofThreads = new LinkedHashMap<>();

    /** By name, the oldest first. None is empty. */
    private final Map<String, Deque<FutureMiss>> ofFutures = new LinkedHashMap<>();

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

    synchronized void addForFuture(final String name, final Reading reading, final FutureCall call) {
        final long nowNs = clockNs.getAsLong();
        final Deque<FutureMiss> open = ofFutures.computeIfAbsent(name, same -> new ArrayDeque<>(1));
        open.add(new FutureMiss(reading, call, nowNs));
        futureCount++;
        while (nowNs - open.getFirst().timeNs() > OVERLAP_NS) {
            open.removeFirst();
            futureCount--;
        }
        if (futureCount > CAPACITY) {
            removeNewest(ofFutures.keySet().iterator().next());
        }
    }

    synchronized Reading take(final String name) {
        final long thread = thisThread();
        final Reading own = ofThreads.remove(new ThreadMiss(name, thread));
        if (own != null) {
            return own;
        }
        final Deque<FutureMiss> open = ofFutures.get(name);
        if (open == null) {
            return NoGeneration.NO_MISS;
        }
        // Nobody can tell which put belongs to which future, so the oldest generation counts until the last of them has
        // put.
        final Reading oldest = open.stream()
                .filter(miss -> miss.call().clearedOn != thread)
                .map(FutureMiss::reading)
                .reduce(NoGeneration.NO_MISS, (earlier, later) -> earlier instanceof Generation ? earlier : later);
        if (oldest != NoGeneration.NO_MISS) {
            endOne(name, open, thread);
        }
        return oldest;
    }

    /** Ends the newest miss that counts for this thread, and all that are overdue. Those of its generation take over its time. */
    private void endOne(final String name, final Deque<FutureMiss> open, final long thread) {
        final FutureMiss ended = open.stream()
                .filter(miss -> miss.call().clearedOn != thread)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        final long nowNs = clockNs.getAsLong();
        final List<FutureMiss> rest = open.stream()
                .filter(miss -> miss.call() != ended.call())
                .map(miss -> miss.reading().equals(ended.reading()) && ended.timeNs() - miss.timeNs() > 0
                        ? new FutureMiss(miss.reading(), miss.call(), ended.timeNs())
                        : miss)
                .filter(miss -> nowNs - miss.timeNs() <= OVERLAP_NS)
                .toList();
        futureCount -= open.size() - rest.size();
        open.clear();
        open.addAll(rest);
        if (open.isEmpty()) {
            ofFutures.remove(name);
        }
    }

    /** After its own clear, a thread can refill the cache. */
    synchronized void forgetOfThisThread() {
        final long thread = thisThread();
        ofThreads.keySet().removeIf(miss -> miss.thread() == thread);
        ofFutures.values().stream()
                .flatMap(Deque::stream)
                .map(FutureMiss::call)
                .filter(call -> call.beganOn == thread || call.continuesOn == thread)
                .forEach(call -> call.clearedOn = thread);
    }

    private void removeNewest(final String name) {
        final Deque<FutureMiss> open = Objects.requireNonNull(ofFutures.get(name));
        open.removeLast();
        futureCount--;
        if (open.isEmpty()) {
            ofFutures.remove(name);
        }
    }

    private static long thisThread() {
        return Integer.toUnsignedLong(System.identityHashCode(Thread.currentThread()));
    }
}
