package io.quorate;

import java.util.concurrent.CompletableFuture;

/**
 * A {@link RateLimiter} with futures, which complete like those of {@link AsyncAtomicKeys}. Immutable and thread-safe.
 *
 * @since 0.7.0
 */
public final class AsyncRateLimiter {
    private final LimiterCalls calls;

    AsyncRateLimiter(final LimiterCalls calls) {
        this.calls = calls;
    }

    /**
     * Takes one permit, if the window has one left. It never waits for the next window.
     *
     * @param key whom to limit, such as a user or an address
     * @return the decision
     */
    public CompletableFuture<RateLimitResult> tryAcquire(final String key) {
        return tryAcquire(key, 1);
    }

    /**
     * Takes several permits: all, or none.
     *
     * @param key whom to limit, such as a user or an address
     * @param permits 1 up to the limit
     * @return the decision
     * @throws IllegalArgumentException if the permits are out of range
     */
    public CompletableFuture<RateLimitResult> tryAcquire(final String key, final long permits) {
        return ApiFutures.started(() -> calls.tryAcquire(key, permits));
    }

    /**
     * Returns a limiter that decides otherwise when the cluster cannot.
     *
     * @param fallback {@code THROW} by default
     * @return the limiter
     */
    public AsyncRateLimiter withFallback(final RateLimiter.Fallback fallback) {
        return new AsyncRateLimiter(calls.withFallback(fallback));
    }

    /**
     * Returns a limiter that takes no permits ahead. It refuses only at the limit, but every allowed call asks the cluster.
     *
     * @return the limiter
     */
    public AsyncRateLimiter withoutBlocks() {
        return new AsyncRateLimiter(calls.withoutBlocks());
    }
}
