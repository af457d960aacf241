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
     * Tells what a call for one permit would get, and takes none. It always asks the cluster, and follows the fallback.
     *
     * @param key whom to limit, such as a user or an address
     * @return the decision; without a window, the whole limit remains and {@code resetAfter} is 0
     * @since 0.8.0
     */
    public CompletableFuture<RateLimitResult> peek(final String key) {
        return ApiFutures.started(() -> calls.peek(key));
    }

    /**
     * Ends a key's window, so that its next call begins a new one. Other clients use up their blocks. One that remembers a refusal checks it in
     * the background, at a call 3 s or more after it last asked. A failure is thrown whatever the fallback, and the call can be repeated.
     *
     * @param key whom to limit, such as a user or an address
     * @return whether it had a window
     * @since 0.8.0
     */
    public CompletableFuture<Boolean> reset(final String key) {
        return ApiFutures.started(() -> calls.reset(key));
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
