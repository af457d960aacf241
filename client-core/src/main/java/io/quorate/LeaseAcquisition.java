package io.quorate;

import io.quorate.call.BlockingCalls;
import io.quorate.error.InDoubtException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.time.Env;
import io.quorate.validation.OptionChecks;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One caller's wait for a lease. It polls with gets, which disturb neither the holder nor other waiters.
 *
 * <p>The key's value names the holder. Acquiring, renewing and releasing all depend on that value, not on a version, so
 * each can simply be repeated if it was in doubt.
 *
 * <p><b>Threads.</b> The caller's.
 */
final class LeaseAcquisition {

    private static final Duration SHORTEST_TTL = Duration.ofMillis(100);
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final AtomicCalls calls;
    private final BlockingCalls blocking;
    private final Env env;
    private final String name;
    private final byte[] key;
    private final long ttlNs;
    private final byte[] holder;

    /** Whether the key may hold this caller's value. */
    private boolean mayHold;

    LeaseAcquisition(final AtomicCalls calls, final BlockingCalls blocking, final String name, final Duration ttl) {
        this.ttlNs = OptionChecks.durationNs("ttl", ttl, SHORTEST_TTL);
        this.calls = calls.withTtl(ttl);
        this.blocking = blocking;
        this.env = calls.calls().env();
        this.name = name;
        this.key = calls.key(name);
        this.holder = calls.value(
                "lease of process " + ProcessHandle.current().pid() + ", " + new UUID(env.random(), env.random()));
    }

    Optional<Lease> await(final Duration wait) {
        final long endNs = env.nowNs() + OptionChecks.durationOrZeroNs("wait", wait);
        try {
            for (long pauseNs = FIRST_PAUSE_NS; ; pauseNs = Math.min(2 * pauseNs, LONGEST_PAUSE_NS)) {
                blocking.check("acquire");
                final Lease lease = tryOnce(endNs);
                if (lease != null || env.nowNs() - endNs >= 0) {
                    return Optional.ofNullable(lease);
                }
                final long jitteredNs = pauseNs / 2 + Math.floorMod(env.random(), pauseNs / 2);
                LockSupport.parkNanos(this, Math.min(jitteredNs, endNs - env.nowNs()));
            }
        } finally {
            if (mayHold) {
                // Only so that others need not wait for the TTL.
                final var unused = calls.ofLease().change(key, null, Changes.ifValue(holder, Changes.DELETE));
            }
        }
    }

    /** Returns null if another holds the lease, or if a later try may succeed. */
    private @Nullable Lease tryOnce(final long endNs) {
        try {
            return mayHold
                            || !blocking.await(calls.get(key), calls.timeoutNs(), "acquire")
                                    .found()
                    ? claim()
                    : null;
        } catch (final QuorateException e) {
            final boolean mayPass =
                    e.retryable() || (e.getCause() instanceof QuorateException cause && cause.retryable());
            if (!mayPass || e instanceof OperationCancelledException || env.nowNs() - endNs >= 0) {
                // The caller holds no lease, whatever has become of the key.
                throw e instanceof InDoubtException && e.getCause() instanceof QuorateException cause ? cause : e;
            }
            return null;
        }
    }

    private @Nullable Lease claim() {
        final Change put = Changes.put(holder, calls.ttlMs());
        final Change ifOwn = Changes.ifValue(holder, put);
        final long askedNs = env.nowNs();
        mayHold = true;
        final AtomicResult result = blocking.await(
                calls.change(key, holder, present -> (present == null ? put : ifOwn).editOf(present)),
                calls.timeoutNs(),
                "acquire");
        mayHold = false;
        if (!result.applied()) {
            return null;
        }
        final long token = Objects.requireNonNull(result.value().version()).timestamp();
        final Lease lease = new Lease(calls.ofLease(), blocking, name, holder, token, ttlNs);
        // After a slow claim the lease may be over already. The next claim renews it.
        mayHold = !lease.begin(askedNs);
        return mayHold ? null : lease;
    }
}
