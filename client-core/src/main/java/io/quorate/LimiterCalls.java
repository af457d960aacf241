package io.quorate;

import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.atomic.RefusalCheck;
import io.quorate.engine.internal.limit.Allowance;
import io.quorate.engine.internal.limit.PermitDecision;
import io.quorate.engine.internal.limit.PermitRequest;
import io.quorate.engine.internal.limit.WindowLimit;
import io.quorate.error.InDoubtException;
import io.quorate.error.NoNodesException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.Changes;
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
        final WindowLimit settings = new WindowLimit(name, limit, AtomicCalls.roundedUpMs(window), true);
        final String warning =
                keys.engine().limiters().warnings().of(settings, keys.ttl().notBeforeMs() != 0);
        if (warning != null) {
            keys.calls().faults().warn(warning);
        }
        return new LimiterCalls(keys, settings, RateLimiter.Fallback.THROW);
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
        final AtomicEngine engine = keys.engine();
        final Allowance allowance = allowanceOf(key);
        final PermitDecision decision = engine.isRunning() ? allowance.tryLocally(permits) : null;
        if (decision == null) {
            return null;
        }
        if (!decision.isAllowed() && engine.limiters().checks().isDue(allowance)) {
            engine.limiters()
                    .checks()
                    .onRefusal(
                            allowance, () -> RefusalCheck.start(engine, allowance, counterOf(key), keys.timeoutNs()));
        }
        return counted(resultOf(decision));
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
        final byte[] counter = counterOf(key);
        final Allowance allowance = allowanceOf(key);
        final PermitRequest request = allowance.newRequest(permits);
        final ManagedFuture<RateLimitResult> future =
                new ManagedFuture<>(keys.calls(), keys.options().executor()) {
                    @Override
                    public void reject(final Throwable error) {
                        allowance.onFailure(request);
                        final RateLimitResult decided = fallbackFor(error);
                        if (decided != null) {
                            resolve(counted(decided));
                        } else {
                            super.reject(error);
                        }
                    }
                };
        try {
            return keys.beginForLimiter(counter, request, future, verdict -> {
                final PermitDecision decision = allowance.onVerdict(counter, request, verdict);
                keys.engine().idleBlocks().watch(allowance, keys.timeoutNs());
                return counted(resultOf(decision));
            });
        } catch (final RuntimeException | Error e) {
            allowance.onFailure(request);
            throw e;
        }
    }

    CallFuture<RateLimitResult> peek(final String key) {
        final Allowance allowance = allowanceOf(key);
        final long knownWindow = allowance.knownWindow();
        final ManagedFuture<RateLimitResult> future =
                new ManagedFuture<>(keys.calls(), keys.options().executor()) {
                    @Override
                    public void reject(final Throwable error) {
                        final RateLimitResult decided = fallbackFor(error);
                        if (decided != null) {
                            resolve(decided);
                        } else {
                            super.reject(error);
                        }
                    }
                };
        return keys.beginForLimiter(
                counterOf(key), Changes.GET, future, read -> resultOf(allowance.onRead(knownWindow, read)));
    }

    CallFuture<Boolean> reset(final String key) {
        return keys.begin(counterOf(key), null, Changes.DELETE, verdict -> {
            keys.engine().limiters().allowances().forget(limit, key);
            return verdict.isApplied();
        });
    }

    private byte[] counterOf(final String key) {
        return keys.key(limit.counterOf(Objects.requireNonNull(key, "key")));
    }

    /** Null if the error has to be thrown. */
    private @Nullable RateLimitResult fallbackFor(final Throwable error) {
        return fallback != RateLimiter.Fallback.THROW && error instanceof QuorateException cause && isOutage(cause)
                ? new RateLimitResult(fallback == RateLimiter.Fallback.ALLOW, limit.permits(), 0, Duration.ZERO, cause)
                : null;
    }

    private RateLimitResult counted(final RateLimitResult result) {
        final Counter byCount = result.allowed() ? Counter.LIMITER_ALLOWED : Counter.LIMITER_REFUSED;
        keys.calls().engine().metrics().increment(result.failure() == null ? byCount : Counter.LIMITER_FALLBACKS);
        return result;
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
        return keys.engine().limiters().allowances().of(limit, Objects.requireNonNull(key, "key"));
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
