package io.quorate.cache;

import io.quorate.AtomicFate;
import io.quorate.AtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.error.InDoubtException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of all caches of a manager. Nodes refuse them long before they are full. Each then falls back to a delete, which
 * even a full node takes, so that no older value stays. Only if that fails too does the caller get an exception.
 * A write that has timed out throws at once, since its fallback would wait as long again.
 */
final class CacheWrites {
    /** Too short to be an entry. */
    private static final byte[] MARK = {0};

    /** Too short to be an entry, also for releases that do not know it. */
    private static final byte[] RESERVATION = {1};

    /** Short, since what an expired value leaves behind does as well. Transactions of 0.10.0 count on this time. */
    private static final Duration MARK_TTL = Duration.ofSeconds(10);

    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** A delete ends in doubt whenever a set overtakes it. It is repeated for so long, and at least once. */
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(2);

    enum Replacement {
        DONE,
        CHANGED_MEANWHILE,
        REFUSED
    }

    private final AtomicKeys keys;
    private final AtomicKeys cache;
    private final RareWarning warning = new RareWarning();

    /** A refusal costs more than a delete, so none is risked for a while after one. */
    private volatile long pausedUntilNs = System.nanoTime();

    CacheWrites(final AtomicKeys keys) {
        this.keys = keys;
        this.cache = keys.asCache();
    }

    /** Returns false if it has removed the key's value instead. */
    boolean setOrRemove(final byte[] key, final byte[] value, final Duration ttl, final byte[] generationKey) {
        try {
            if (!isPaused()) {
                cache.set(key, value, ttl);
                return true;
            }
        } catch (final QuorateException e) {
            tolerate(e);
            if (e instanceof InDoubtException && value.length > MARK.length) {
                endDoubt(key, generationKey);
                return false;
            }
        }
        delete(key);
        return false;
    }

    /** A write takes one round trip. Unlike a delete that finds nothing, it also outranks the put of an instance that has died. */
    void remove(final byte[] key, final byte[] generationKey) {
        setOrRemove(key, MARK, MARK_TTL, generationKey);
    }

    /** One replica may have a put in doubt, and a get could bring it back after any delete. Only a later write ends that, or a clear. */
    private void endDoubt(final byte[] key, final byte[] generationKey) {
        try {
            keys.set(key, MARK, MARK_TTL);
        } catch (final QuorateException e) {
            if (!lacksSpace(e)) {
                throw e;
            }
            delete(generationKey);
        }
    }

    /** {@code expected} is null for an absent key. {@code onDone} gets the new version, unless the write was in doubt. */
    Replacement replace(
            final byte[] key,
            final byte[] value,
            final Duration ttl,
            final @Nullable Version expected,
            final Consumer<Version> onDone) {
        try {
            if (!isPaused()) {
                final AtomicResult result = compareAndSet(key, value, ttl, expected);
                if (!result.applied()) {
                    return Replacement.CHANGED_MEANWHILE;
                }
                onDone.accept(Objects.requireNonNull(result.value().version()));
                return Replacement.DONE;
            }
        } catch (final InDoubtException e) {
            tolerate(e);
            return keys.fateOf(e) == AtomicFate.APPLIED ? Replacement.DONE : Replacement.CHANGED_MEANWHILE;
        } catch (final QuorateException e) {
            tolerate(e);
        }
        return Replacement.REFUSED;
    }

    static boolean isReservation(final AtomicValue value) {
        return Arrays.equals(value.bytes(), RESERVATION);
    }

    /** Puts a reservation in the place of what a get has seen, unless the key has changed. Returns the last that it knows of the key. */
    AtomicValue reserve(final byte[] key, final AtomicValue seen, final Duration ttl) {
        try {
            return isPaused()
                    ? seen
                    : compareAndSet(key, RESERVATION, ttl, seen.version()).value();
        } catch (final QuorateException e) {
            tolerate(e);
            return seen;
        }
    }

    private AtomicResult compareAndSet(
            final byte[] key, final byte[] value, final Duration ttl, final @Nullable Version expected) {
        final AtomicKeys view = cache.withTtl(ttl);
        return expected == null ? view.putIfAbsent(key, value) : view.replace(key, value, expected);
    }

    /** Gives a key a version if it has none. Returns that, or null. */
    @Nullable
    Version create(final byte[] key) {
        try {
            return isPaused() ? null : cache.putIfAbsent(key, MARK).value().version();
        } catch (final QuorateException e) {
            tolerate(e);
            return null;
        }
    }

    /** Ends a key's version. Not by a set, which may apply twice. */
    void renewOrDelete(final byte[] key) {
        try {
            if (!isPaused()) {
                cache.put(key, MARK);
                return;
            }
        } catch (final QuorateException e) {
            tolerate(e);
        }
        delete(key);
    }

    private void delete(final byte[] key) {
        final long endNs = System.nanoTime() + REPEAT_NS;
        for (int tries = 1; ; tries++) {
            try {
                keys.delete(key);
                return;
            } catch (final InDoubtException e) {
                if (Outage.timeoutIn(e) != null || (tries > 1 && System.nanoTime() - endNs >= 0)) {
                    throw e;
                }
            }
        }
    }

    private void tolerate(final QuorateException error) {
        if (Outage.timeoutIn(error) != null) {
            throw error;
        }
        if (lacksSpace(error)) {
            pausedUntilNs = System.nanoTime() + PAUSE_NS;
        }
        warning.log("a write of a cache has failed, so it misses more often", error.getMessage());
    }

    private static boolean lacksSpace(final QuorateException error) {
        return error instanceof OverloadedException || error.getCause() instanceof OverloadedException;
    }

    private boolean isPaused() {
        return System.nanoTime() - pausedUntilNs < 0;
    }
}
