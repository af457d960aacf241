package io.quorate.shedlock;

import io.quorate.AtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.error.InDoubtException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.version.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One owner's writes to the key of a lock. The value is unique to the owner, and every write is conditional. So a write in
 * doubt can be repeated, and a late one cannot touch the next owner's lock.
 */
@SuppressWarnings("checkstyle:Clock") // never simulated
final class Claim {

    private static final int MAX_DOUBTS = 3;
    private static final Duration SHORTEST_TTL = Duration.ofMillis(1);

    /** What the cluster adds to the shortest TTL, at most. */
    private static final Duration ROUNDING = Duration.ofMillis(5);

    private final AtomicKeys keys;
    private final String key;
    private final String owner;

    private volatile @Nullable Version granted;
    private volatile @Nullable Instant heldUntil;
    private volatile Duration minimumHold = Duration.ZERO;
    private volatile long grantedNs;
    private volatile boolean hadDoubt;

    /** The key has expired by then, even if a write in doubt was applied. */
    private volatile Deadline latestEnd = Deadline.in(Duration.ZERO);

    Claim(final AtomicKeys keys, final String key, final String owner) {
        this.keys = keys;
        this.key = key;
        this.owner = owner;
    }

    Deadline latestEnd() {
        return latestEnd;
    }

    /** Whether a claim or an extension may be applied, although it has ended in this error. */
    boolean mayHoldAfter(final QuorateException error) {
        return hadDoubt || error.outcome() != Outcome.NOT_APPLIED;
    }

    /** Takes the lock, or extends it once it was granted. */
    boolean hold(final Duration atMost, final Duration atLeast) {
        final AtomicKeys expiring = keys.withTtl(atMost.compareTo(SHORTEST_TTL) < 0 ? SHORTEST_TTL : atMost);
        final AtomicValue held;
        try {
            held = write(own -> own == null ? expiring.putIfAbsent(key, owner) : expiring.replace(key, owner, own));
        } catch (final QuorateException e) {
            if (mayHoldAfter(e)) {
                latestEnd = latestEnd.orLater(Deadline.in(atMost));
            }
            throw e;
        }
        if (held.expiresAt() == null) {
            return false;
        }
        hadDoubt = false;
        latestEnd = Deadline.in(atMost);
        granted = held.version();
        minimumHold = atLeast;
        grantedNs = System.nanoTime();
        heldUntil = atLeast.compareTo(Duration.ZERO) > 0
                ? held.expiresAt().minus(atMost).plus(atLeast)
                : null;
        return true;
    }

    void release() {
        final Instant until = heldUntil;
        if (until != null && Duration.ofNanos(System.nanoTime() - grantedNs).compareTo(minimumHold) < 0) {
            final long beganNs = System.nanoTime();
            final AtomicValue kept =
                    write(own -> keys.withExpiry(until).replace(key, owner, Objects.requireNonNull(own)));
            if (kept.expiresAt() != null && kept.expiresAt().isAfter(until)) {
                // The minimum hold seems to be over, but one wrong clock can make it seem so. So the key is not
                // deleted. With right clocks, it expires within the time of the call.
                final long freeNs = 2 * System.nanoTime() - beganNs + ROUNDING.toNanos();
                while (freeNs - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
                    LockSupport.parkNanos(freeNs - System.nanoTime());
                }
            }
            return;
        }
        keys.release(key, owner);
    }

    /** Returns what it has written, or no value if the key is not this owner's. */
    private AtomicValue write(final Function<@Nullable Version, AtomicResult> ifVersion) {
        Version own = granted;
        int doubts = 0;
        while (true) {
            try {
                final AtomicResult result = ifVersion.apply(own);
                if (result.applied()) {
                    return result.value();
                }
                if (!owner.equals(result.value().text())) {
                    return AtomicValue.ABSENT;
                }
                // A write in doubt was applied. Another one gives the job back the time that this has cost.
                own = result.value().version();
            } catch (final InDoubtException e) {
                hadDoubt = true;
                if (++doubts == MAX_DOUBTS) {
                    throw e;
                }
            }
        }
    }
}
