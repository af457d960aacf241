package io.quorate.shedlock;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * Keeps each lock in the atomic key {@code shedlock/NAME}. The cluster's clocks decide when it ends.
 *
 * <p><b>Errors.</b> A call throws a {@link LockException} if the cluster fails it. A lock is then not taken, but its key
 * may be. That lasts until this provider's next try of the name, and at most for {@code lockAtMostFor}.
 *
 * <p><b>Threads.</b> Thread-safe. Calls block like those of the client.
 */
public final class QuorateLockProvider implements ExtensibleLockProvider {

    private static final int MAX_UNFINISHED = 1_000;

    private final AtomicKeys keys;
    /** By name: claims that may hold their key although no job runs under them. */
    private final Map<String, Claim> unfinished = new ConcurrentHashMap<>();

    /**
     * Creates a provider.
     *
     * @param client the caller closes it
     */
    public QuorateLockProvider(final QuorateClient client) {
        this.keys = client.atomic();
    }

    @Override
    public Optional<SimpleLock> lock(final LockConfiguration lock) {
        final String name = lock.getName();
        Claim claim = unfinished.remove(name);
        if (claim != null && claim.wasGranted()) {
            release(name, claim);
            claim = null;
        }
        if (claim == null) {
            claim = new Claim(keys, "shedlock/" + name);
        }
        try {
            return hold(lock, claim);
        } catch (final QuorateException e) {
            finishLater(name, claim);
            throw failure(name, "is not taken", e);
        }
    }

    private Optional<SimpleLock> hold(final LockConfiguration lock, final Claim claim) {
        return claim.hold(lock.getLockAtMostFor(), lock.getLockAtLeastFor())
                ? Optional.of(new HeldLock(lock, claim))
                : Optional.empty();
    }

    private void release(final String name, final Claim claim) {
        // A job that ends by an interrupt must still free its lock.
        final boolean wasInterrupted = Thread.interrupted();
        try {
            claim.release();
        } catch (final QuorateException e) {
            finishLater(name, claim);
            throw failure(name, "may not be released", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void finishLater(final String name, final Claim claim) {
        if (unfinished.size() >= MAX_UNFINISHED) {
            // Names may never come again, and their keys expire anyway.
            unfinished.clear();
        }
        unfinished.put(name, claim);
    }

    private static LockException failure(final String name, final String state, final QuorateException cause) {
        return new LockException("the lock " + name + " " + state + ": " + cause.getMessage(), cause);
    }

    private final class HeldLock extends AbstractSimpleLock {
        private final Claim claim;

        HeldLock(final LockConfiguration lock, final Claim claim) {
            super(lock);
            this.claim = claim;
        }

        @Override
        protected void doUnlock() {
            release(lockConfiguration.getName(), claim);
        }

        @Override
        protected Optional<SimpleLock> doExtend(final LockConfiguration extended) {
            try {
                return hold(extended, claim);
            } catch (final QuorateException e) {
                throw failure(extended.getName(), "may not be extended", e);
            }
        }
    }
}
