package io.quorate.shedlock;

import io.quorate.QuorateClient;
import io.quorate.error.ClientClosedException;
import io.quorate.error.QuorateException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import net.javacrumbs.shedlock.support.LockException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A lock from its grant until it is released or lost. It repeats an extension or a release for as long as that can help. */
final class Job {
    private static final Logger LOG = LoggerFactory.getLogger(QuorateLockProvider.class);
    private static final long RETRY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** After this, a release goes on in the background, since the scheduler may have only one thread. */
    private static final Duration LONGEST_UNLOCK = Duration.ofSeconds(10);

    /**
     * Of all providers, since one inside a KeepAliveLockProvider is no bean that a shutdown could find. Weak, since a caller may leave a lock to expire.
     */
    private static final Set<Job> RUNNING = Collections.newSetFromMap(new WeakHashMap<>());

    private final QuorateClient client;
    private final String name;
    private final Claim claim;
    private final CountDownLatch ended = new CountDownLatch(1);

    private Job(final QuorateClient client, final String name, final Claim claim) {
        this.client = client;
        this.name = name;
        this.claim = claim;
    }

    static Job start(final QuorateClient client, final String name, final Claim claim) {
        final Job job = new Job(client, name, claim);
        synchronized (RUNNING) {
            RUNNING.add(job);
        }
        return job;
    }

    /** Waits for the client's jobs that run now. Returns the names of all that run then. */
    static List<String> awaitAll(final QuorateClient client, final Deadline deadline) {
        try {
            for (final Job job : runningOn(client)) {
                job.await(deadline);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return runningOn(client).stream().map(job -> job.name).sorted().toList();
    }

    private static List<Job> runningOn(final QuorateClient client) {
        synchronized (RUNNING) {
            return RUNNING.stream()
                    .filter(job ->
                            job.client.equals(client) && !job.claim.latestEnd().hasPassed())
                    .toList();
        }
    }

    private void await(final Deadline deadline) throws InterruptedException {
        // An extension moves the end of the lock.
        long leftNs;
        do {
            leftNs = deadline.orEarlier(claim.latestEnd()).leftNs();
        } while (leftNs > 0 && !ended.await(leftNs, TimeUnit.NANOSECONDS));
    }

    /** Returns false if the lock is lost. */
    boolean extend(final Duration atMost, final Duration atLeast) {
        try {
            final boolean isHeld = retry(claim.latestEnd(), () -> claim.hold(atMost, atLeast));
            if (!isHeld) {
                end();
            }
            return isHeld;
        } catch (final QuorateException e) {
            throw logged("may not be extended, so another instance may run its job too", e);
        }
    }

    void unlock() {
        // A job that ends by an interrupt must still free its lock.
        final boolean wasInterrupted = Thread.interrupted();
        try {
            release(Deadline.in(LONGEST_UNLOCK).orEarlier(claim.latestEnd()));
        } catch (final QuorateException e) {
            if (!mayRetry(e, claim.latestEnd())) {
                throw giveUp(e);
            }
            releaseInBackground();
            throw logged("may not be released yet; retries go on in the background", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    void releaseInBackground() {
        final Thread thread = new Thread(this::keepReleasing, "quorate-unlock-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private void keepReleasing() {
        try {
            release(claim.latestEnd());
            LOG.info("the lock {} is released", name);
        } catch (final QuorateException e) {
            final var unused = giveUp(e);
        }
    }

    private void release(final Deadline deadline) {
        retry(deadline, () -> {
            claim.release();
            return true;
        });
        end();
    }

    private LockException giveUp(final QuorateException cause) {
        end();
        return logged("may not be released, and ends by its lockAtMostFor", cause);
    }

    private void end() {
        synchronized (RUNNING) {
            RUNNING.remove(this);
        }
        ended.countDown();
    }

    private boolean retry(final Deadline deadline, final BooleanSupplier write) {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return write.getAsBoolean();
            } catch (final QuorateException e) {
                if (!mayRetry(e, deadline) || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (isFirst) {
                    LOG.warn("a write of the lock {} has failed, and is retried: {}", name, e.getMessage());
                }
                LockSupport.parkNanos(Math.min(RETRY_PAUSE_NS, deadline.leftNs()));
            }
        }
    }

    private static boolean mayRetry(final QuorateException error, final Deadline deadline) {
        return !(error instanceof ClientClosedException) && !deadline.hasPassed();
    }

    /** A KeepAliveLockProvider swallows the exception. */
    private LockException logged(final String state, final QuorateException cause) {
        final String message = "the lock " + name + " " + state + ": " + cause.getMessage();
        LOG.warn(message);
        return new LockException(message, cause);
    }
}
