package io.quorate.cache;

import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The keys that a manager has yet to remove, and treats as misses meanwhile. A write that has failed may have left an older value, so its key is
 * removed in the background.
 */
final class PendingRemovals {
    static final int CAPACITY = 10_000;
    static final Duration RETRY_TIME = Duration.ofMinutes(10);

    private static final int WORKERS = 4;
    private static final long PAUSE_MS = 100;
    private static final CompletableFuture<Boolean> NO_ATTEMPT =
            CompletableFuture.failedFuture(new CancellationException());

    /** Compared by identity, so that a write cancels only what had failed before it began. */
    private static final class Retry {
        final String name;
        final Runnable removal;
        final long sinceNs;
        final AtomicReference<CompletableFuture<Boolean>> attempt = new AtomicReference<>(NO_ATTEMPT);

        Retry(final String name, final Runnable removal, final long sinceNs) {
            this.name = name;
            this.removal = removal;
            this.sinceNs = sinceNs;
        }
    }

    private final Map<String, Retry> failed = new ConcurrentHashMap<>();
    private final Queue<Retry> due = new ConcurrentLinkedQueue<>();
    private final Semaphore idleWorkers = new Semaphore(WORKERS);
    private final RareWarning warning = new RareWarning();
    private final Executor afterPause;
    private final LongSupplier clockNs;
    private volatile boolean isClosed;

    PendingRemovals(final Executor executor, final LongSupplier clockNs) {
        this.afterPause = CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS, executor);
        this.clockNs = clockNs;
    }

    boolean contains(final String name) {
        return failed.containsKey(name);
    }

    /** Blocks until the removal of a key has succeeded, if one is pending. */
    void finish(final String name) {
        final Retry retry = failed.get(name);
        if (retry != null) {
            attempt(retry);
        }
    }

    /** Threads share one attempt: a second could remove what the first has stored since. */
    private void attempt(final Retry retry) {
        final CompletableFuture<Boolean> own = new CompletableFuture<>();
        final CompletableFuture<Boolean> shared =
                retry.attempt.updateAndGet(last -> last.isCompletedExceptionally() ? own : last);
        if (shared == own) {
            final var unused = own.completeAsync(
                    () -> {
                        retry.removal.run();
                        return failed.remove(retry.name, retry);
                    },
                    Runnable::run);
        }
        try {
            shared.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Runs a write of a key. If it throws, the removal follows in the background. */
    boolean writeOrRemoveLater(final String name, final BooleanSupplier write, final Runnable removal) {
        final Retry earlier = failed.get(name);
        try {
            final boolean result = write.getAsBoolean();
            if (earlier != null) {
                failed.remove(name, earlier);
            }
            return result;
        } catch (final QuorateException e) {
            add(name, removal);
            throw e;
        }
    }

    void add(final String name, final Runnable removal) {
        if (isClosed) {
            return;
        }
        if (failed.size() >= CAPACITY && !contains(name)) {
            warnOfStaleEntry(CAPACITY + " removals are pending already");
            return;
        }
        final Retry retry = new Retry(name, removal, clockNs.getAsLong());
        failed.put(name, retry);
        due.add(retry);
        wakeWorker();
    }

    private void wakeWorker() {
        if (!due.isEmpty() && idleWorkers.tryAcquire()) {
            afterPause.execute(this::work);
        }
    }

    private void work() {
        try {
            due.removeIf(this::isCancelled);
            for (Retry retry = due.poll(); retry != null; retry = due.poll()) {
                if (!isCancelled(retry) && needsAnotherTry(retry)) {
                    due.add(retry);
                    return;
                }
                failed.remove(retry.name, retry);
            }
        } finally {
            idleWorkers.release();
            wakeWorker();
        }
    }

    private boolean isCancelled(final Retry retry) {
        return !retry.equals(failed.get(retry.name));
    }

    private boolean needsAnotherTry(final Retry retry) {
        if (clockNs.getAsLong() - retry.sinceNs > RETRY_TIME.toNanos()) {
            warnOfStaleEntry("its removal has failed for " + RETRY_TIME.toMinutes() + " minutes");
            return false;
        }
        try {
            attempt(retry);
        } catch (final RuntimeException e) {
            if (e instanceof InDoubtException || (e instanceof QuorateException failure && failure.retryable())) {
                return true;
            }
            warnOfStaleEntry(String.valueOf(e.getMessage()));
        }
        return false;
    }

    private void warnOfStaleEntry(final String reason) {
        warning.log(
                "a cache may keep an old value until its TTL ends, so clear it once the cluster takes writes", reason);
    }

    void close() {
        isClosed = true;
        if (!failed.isEmpty()) {
            warnOfStaleEntry("its manager has closed before the removal");
            failed.clear();
        }
    }
}
