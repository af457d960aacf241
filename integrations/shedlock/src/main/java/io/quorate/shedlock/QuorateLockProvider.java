package io.quorate.shedlock;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import net.javacrumbs.shedlock.support.Utils;

/**
 * Keeps each lock in the atomic key {@code shedlock/NAME}, whose value tells the holder's host and since when. The cluster's
 * clocks decide when it ends.
 *
 * <p><b>Errors.</b> A call throws a {@link LockException} if the cluster fails it. A lock is then not taken, but its key
 * may be. The provider releases that in the background, and before its next try of the name. An extension or an
 * unlock keeps trying while the lock has time left. An unlock throws after about 10 s, and goes on in the background.
 *
 * <p><b>Threads.</b> Thread-safe. Calls block like those of the client.
 */
@SuppressWarnings("checkstyle:Clock") // never simulated
public final class QuorateLockProvider implements ExtensibleLockProvider {
    /** Looked up at the start, since a slow DNS must not delay a lock. */
    private static final String HOST = Utils.getHostname();

    private static final int MAX_UNFINISHED = 1_000;

    private final QuorateClient client;
    private final String prefix;
    /** By name: claims that may hold their key although no job runs under them. */
    private final Map<String, Claim> unfinished = new ConcurrentHashMap<>();

    /**
     * Creates a provider.
     *
     * @param client the caller closes it
     */
    public QuorateLockProvider(final QuorateClient client) {
        this(client, "");
    }

    /**
     * Creates a provider with the keys {@code shedlock/NAMESPACE/NAME}. Locks exclude each other only within a namespace.
     *
     * @param client the caller closes it
     * @param namespace for example the application's name; empty for none
     * @throws IllegalArgumentException if the namespace has a slash
     */
    public QuorateLockProvider(final QuorateClient client, final String namespace) {
        if (namespace.contains("/")) {
            throw new IllegalArgumentException(
                    "the namespace of locks " + namespace + " has a slash, which would end it: use a dot or a hyphen");
        }
        this.client = client;
        this.prefix = namespace.isEmpty() ? "shedlock/" : "shedlock/" + namespace + "/";
    }

    /**
     * Waits until the jobs that hold a lock now have released it. Call it before you close the client; the starter does.
     * It releases nothing itself. An interrupt ends the wait, and stays set.
     *
     * @param client the locks of all providers on this client count
     * @param timeout the longest wait
     * @return the names of the locks that are still held
     */
    public static List<String> awaitUnlocks(final QuorateClient client, final Duration timeout) {
        return Job.awaitAll(client, Deadline.in(timeout));
    }

    @Override
    public Optional<SimpleLock> lock(final LockConfiguration lock) {
        final String name = lock.getName();
        try {
            final Claim earlier = unfinished.get(name);
            if (earlier != null) {
                earlier.release();
                unfinished.remove(name, earlier);
            }
            // The number is the version of this format. No release reads the value of another owner.
            final String id = "1 " + UUID.randomUUID();
            try {
                return take(
                        lock,
                        id + " on " + HOST + " since " + ClockProvider.now().truncatedTo(ChronoUnit.SECONDS));
            } catch (final ValidationException e) {
                if (unfinished.containsKey(name)) {
                    throw e;
                }
                // The client's limit on values may have no room for more.
                return take(lock, id);
            }
        } catch (final QuorateException e) {
            throw new LockException("the lock " + name + " is not taken: " + e.getMessage(), e);
        }
    }

    private Optional<SimpleLock> take(final LockConfiguration lock, final String owner) {
        final Claim claim = new Claim(client.atomic(), prefix + lock.getName(), owner);
        try {
            return claim.hold(lock.getLockAtMostFor(), lock.getLockAtLeastFor())
                    ? Optional.of(new HeldLock(lock, Job.start(client, lock.getName(), claim)))
                    : Optional.empty();
        } catch (final QuorateException e) {
            if (claim.mayHoldAfter(e)) {
                finishLater(lock.getName(), claim);
            }
            throw e;
        }
    }

    private void finishLater(final String name, final Claim claim) {
        if (unfinished.size() >= MAX_UNFINISHED) {
            // Names may never come again, and their keys expire anyway.
            unfinished.clear();
        }
        unfinished.put(name, claim);
        Job.start(client, name, claim).releaseInBackground();
    }

    private static final class HeldLock extends AbstractSimpleLock {
        private final Job job;

        HeldLock(final LockConfiguration lock, final Job job) {
            super(lock);
            this.job = job;
        }

        @Override
        protected void doUnlock() {
            job.unlock();
        }

        @Override
        protected Optional<SimpleLock> doExtend(final LockConfiguration extended) {
            return job.extend(extended.getLockAtMostFor(), extended.getLockAtLeastFor())
                    ? Optional.of(new HeldLock(extended, job))
                    : Optional.empty();
        }
    }
}
