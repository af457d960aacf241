package io.quorate.cache;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries what a miss has found to its put, which Spring calls apart. A miss of an {@link AnnotatedCall} stays with that call. Direct calls of the
 * cache have only their key and their thread in common, so such a put may also be a write that has nothing to do with the miss.
 */
final class OpenMisses {
    /** Not every miss gets its put. */
    private static final int CAPACITY = 4_096;

    /** A later put is not taken for the end of a future's load, unless its {@link AnnotatedCall} says so. */
    private static final long OVERLAP_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long NO_THREAD = -1;

    /** A get with a future belongs to the thread that began it, and to the one that runs its continuations while it does so. */
    static final class FutureCall {
        /** The manager's own threads serve all callers. */
        private final long beganOn = CacheThreads.isCurrent() ? NO_THREAD : thisThread();

        private volatile long continuesOn = NO_THREAD;

        /** Only this thread's puts disregard the miss. One from elsewhere may be the end of a load that began before the removal. */
        private volatile long removedOn = NO_THREAD;

        void continueHere(final Runnable continuations) {
            continuesOn = thisThread();
            try {
                continuations.run();
            } finally {
                if (removedOn == continuesOn && continuesOn != beganOn) {
                    removedOn = NO_THREAD;
                }
                continuesOn = NO_THREAD;
            }
        }
    }

    private record ThreadMiss(String name, long thread) {}

    /**
     * A get that has had no put.
     *
     * @param isInherited whether it has what an earlier miss has found
     */
    record Miss(Entries.Found found, FutureCall call, long timeNs, boolean isInherited) {}

    private final Map<ThreadMiss, Entries.Found> ofThreads = new LinkedHashMap<>();

    /** By name, the oldest first. None is empty. */
    private final Map<String, List<Miss>> ofFutures = new LinkedHashMap<>();

    private final LongSupplier clockNs;
    private int futureCount;

    OpenMisses(final LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    synchronized void addForThisThread(final String name, final Entries.Found found) {
        final AnnotatedCall annotated = AnnotatedCall.current();
        if (annotated != null) {
            annotated.addMiss(name, new Miss(found, new FutureCall(), 0, false));
        }
        // Also for an annotated method, since a decorator of the cache may put after the call.
        ofThreads.put(new ThreadMiss(name, thisThread()), found);
        if (ofThreads.size() > CAPACITY) {
            ofThreads.remove(ofThreads.keySet().iterator().next());
        }
    }

    /** {@code annotated} is null for a direct call of the cache. The miss must not refer to it, or it would keep its result reachable. */
    synchronized void addForFuture(
            final String name,
            final Entries.Found found,
            final FutureCall call,
            final @Nullable AnnotatedCall annotated) {
        final long nowNs = clockNs.getAsLong();
        final Miss added = new Miss(found, call, nowNs, false);
        if (annotated != null) {
            annotated.addMiss(name, added);
            if (found.isOfSameWritesAs(Entries.Found.UNKNOWN)) {
                return;
            }
        }
        final List<Miss> open = ofFutures.computeIfAbsent(name, same -> new ArrayList<>(1));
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

    /** Null if the put follows no miss. {@code annotated} is null for a direct call of the cache. */
    synchronized Entries.@Nullable Found take(final String name, final @Nullable AnnotatedCall annotated) {
        final Entries.Found ofThread = ofThreads.remove(new ThreadMiss(name, thisThread()));
        if (annotated == null) {
            return ofThread == null ? takeOldest(name) : ofThread;
        }
        final Miss own = annotated.takeMiss(name);
        if (own == null) {
            return null;
        }
        remove(name, miss -> miss.call() == own.call());
        return own.found();
    }

    /**
     * This put may belong to any open miss, so the others inherit what the oldest has found. They pass it on to no later miss: a popular key would
     * never be cached.
     */
    private Entries.@Nullable Found takeOldest(final String name) {
        final List<Miss> open = ofFutures.getOrDefault(name, List.of());
        final Miss oldest = open.stream()
                .filter(miss -> miss.call().removedOn != thisThread())
                .findFirst()
                .orElse(null);
        if (oldest == null) {
            return null;
        }
        if (!oldest.isInherited()) {
            open.replaceAll(miss -> miss.found().isOfSameWritesAs(oldest.found()) || miss.timeNs() - oldest.timeNs() < 0
                    ? miss
                    : new Miss(oldest.found(), miss.call(), miss.timeNs(), true));
        }
        final long nowNs = clockNs.getAsLong();
        remove(name, miss -> miss.call() == oldest.call() || nowNs - miss.timeNs() > OVERLAP_NS);
        return oldest.found();
    }

    /** After its own clear, a thread can refill the cache by direct calls. */
    synchronized void forgetOfThisThread() {
        final long thread = thisThread();
        ofThreads.keySet().removeIf(miss -> miss.thread() == thread);
        ofFutures.values().forEach(OpenMisses::disregardOnThisThread);
    }

    /** The same for one key, after its evict. */
    synchronized void forgetOfThisThread(final String name) {
        ofThreads.remove(new ThreadMiss(name, thisThread()));
        disregardOnThisThread(ofFutures.getOrDefault(name, List.of()));
    }

    private static void disregardOnThisThread(final List<Miss> open) {
        final long thread = thisThread();
        open.stream()
                .map(Miss::call)
                .filter(call -> call.beganOn == thread || call.continuesOn == thread)
                .forEach(call -> call.removedOn = thread);
    }

    private void remove(final String name, final Predicate<Miss> isOver) {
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
