package io.quorate;

import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.engine.internal.limit.Allowance;
import io.quorate.engine.internal.limit.PermitDecision;
import io.quorate.engine.internal.limit.PermitRequest;
import io.quorate.engine.internal.limit.WindowLimit;
import io.quorate.error.InDoubtException;
import io.quorate.error.NoNodesException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the blocking and the future-based rate limiter do alike. */
record LimiterCalls(AtomicCalls keys, WindowLimit limit, RateLimiter.Fallback fallback) {

    static LimiterCalls of(final AtomicCalls keys, final String name, final long limit, final Duration window) {
        if (name.isEmpty() || name.contains("/")) {
            throw new IllegalArgumentException("name=\"" + name
                    + "\" must not be empty or have a /, so that no two names share a key: use a name like logins");
        }
        if (limit < 1) {
            throw new IllegalArgumentException("limit=" + limit + " must be 1 or more: pass the permits of one window");
        }
        if (window.compareTo(AtomicCalls.SHORTEST_TTL) < 0 || window.compareTo(AtomicCalls.LONGEST_TTL) > 0) {
            throw new IllegalArgumentException(
                    "window=" + window + " must be 1 ms to 100 years: pass a time like Duration.ofMinutes(1)");
        }
        return new LimiterCalls(
                keys, new WindowLimit(name, limit, AtomicCalls.roundedUpMs(window), true), RateLimiter.Fallback.THROW);
    }

    LimiterCalls withFallback(final RateLimiter.Fallback newFallback) {
        return new LimiterCalls(keys, limit, Objects.requireNonNull(newFallback, "fallback"));
    }

    LimiterCalls withoutBlocks() {
        return new LimiterCalls(keys, limit.withoutBlocks(), fallback);
    }

    LimiterCalls blocking() {
        return new LimiterCalls(keys.blocking(), limit, fallback);
    }

    /** Null if it has to {@link #ask}. */
    @Nullable
    RateLimitResult tryLocally(final String key, final long permits) {
        if (permits < 1 || permits > limit.permits()) {
            throw new IllegalArgumentException("permits=" + permits + " must be 1 to the limit of " + limit.permits()
                    + ": ask for a number in that range, or raise the limit");
        }
        final PermitDecision decision =
                keys.engine().isRunning() ? allowanceOf(key).tryLocally(permits) : null;
        return decision == null ? null : resultOf(decision);
    }

    CallFuture<RateLimitResult> tryAcquire(final String key, final long permits) {
        final RateLimitResult local = tryLocally(key, permits);
        if (local == null) {
            return ask(key, permits);
        }
        final ManagedFuture<RateLimitResult> future =
                new ManagedFuture<>(keys.calls(), keys.options().executor());
        future.resolve(local);
        return future;
    }

    /** Each call makes its own change, with its own deadline. Those of one key share their rounds. */
    CallFuture<RateLimitResult> ask(final String key, final long permits) {
        final byte[] counter = keys.key(limit.name() + '/' + limit.windowMs() + "ms/" + key);
        final Allowance allowance = allowanceOf(key);
        final PermitRequest request = allowance.newRequest(permits);
        final ManagedFuture<RateLimitResult> future =
                new ManagedFuture<>(keys.calls(), keys.options().executor()) {
                    @Override
                    public void reject(final Throwable error) {
                        allowance.onFailure(request);
                        if (fallback != RateLimiter.Fallback.THROW
                                && error instanceof QuorateException cause
                                && isOutage(cause)) {
                            resolve(new RateLimitResult(
                                    fallback == RateLimiter.Fallback.ALLOW, limit.permits(), 0, Duration.ZERO, cause));
                        } else {
                            super.reject(error);
                        }
                    }
                };
        try {
            return keys.takePermits(
                    counter, request, future, verdict -> resultOf(allowance.onVerdict(request, verdict)));
        } catch (final RuntimeException | Error e) {
            allowance.onFailure(request);
            throw e;
        }
    }

    /** A mistake, such as a key that is too long, must not get past the limit. */
    private static boolean isOutage(final QuorateException error) {
        if (error instanceof InDoubtException && error.getCause() instanceof QuorateException cause) {
            return isOutage(cause);
        }
        return error instanceof OverloadedException
                || error instanceof NoNodesException
                || (error instanceof QuorumNotMetException && error.retryable());
    }

    private Allowance allowanceOf(final String key) {
        return keys.engine().allowances().of(limit, Objects.requireNonNull(key, "key"));
    }

    private RateLimitResult resultOf(final PermitDecision decision) {
        return new RateLimitResult(
                decision.isAllowed(),
                limit.permits(),
                decision.remaining(),
                Duration.ofNanos(decision.resetNs()),
                null);
    }
}
