package io.quorate;

import io.quorate.call.internal.BlockingCalls;

/**
 * Allows each key so many permits per window of time, across all clients of a cluster.
 *
 * <pre>{@code
 * RateLimiter calls = client.atomic().rateLimiter("calls", 100, Duration.ofMinutes(1));
 * RateLimitResult result = calls.tryAcquire("ada");
 * }</pre>
 *
 * <p><b>Guarantee.</b> A window never allows more than the limit, unless {@link Fallback#ALLOW} decides. Windows are fixed: one begins with a key's
 * first call, so twice the limit can pass around its end.
 *
 * <p><b>Cost.</b> Once a client knows that a window is used up, it refuses at once, and checks that every few seconds. For a busy key it takes permits ahead, in blocks.
 * It gives back the rest when it closes. Until then others cannot use them, so a window may refuse early: without failures, no call that fits into 88% of the limit.
 *
 * <p><b>Threads.</b> Immutable and thread-safe. Calls block like those of {@link AtomicKeys}. Limiters of one client with the same settings share
 * what they know.
 *
 * @since 0.7.0
 */
public final class RateLimiter {

    /** What a call gets if it times out, finds no quorum or no space, or exceeds the client's limits. Other errors are always thrown. */
    public enum Fallback {
        /** The exception. */
        THROW,

        /** A result that allows it: fail open. */
        ALLOW,

        /** A result that refuses it: fail closed. */
        REFUSE
    }

    private static final String OPERATION = "tryAcquire";

    private final LimiterCalls settings;
    private final LimiterCalls calls;
    private final BlockingCalls blocking;

    RateLimiter(final LimiterCalls settings) {
        this.settings = settings;
        this.calls = settings.blocking();
        this.blocking = new BlockingCalls(settings.keys().calls(), BlockingCalls.MARGIN_NS);
    }

    /**
     * Takes one permit, if the window has one left. It never waits for the next window.
     *
     * @param key whom to limit, such as a user or an address
     * @return the decision
     */
    public RateLimitResult tryAcquire(final String key) {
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
    public RateLimitResult tryAcquire(final String key, final long permits) {
        // Also if it will not block, so that a call from the wrong thread fails always, not now and then.
        blocking.check(OPERATION);
        final RateLimitResult local = calls.tryLocally(key, permits);
        return local != null
                ? local
                : blocking.await(calls.ask(key, permits), calls.keys().timeoutNs(), OPERATION);
    }

    /**
     * Tells what a call for one permit would get, and takes none. It always asks the cluster, and follows the fallback.
     *
     * @param key whom to limit, such as a user or an address
     * @return the decision; without a window, the whole limit remains and {@code resetAfter} is 0
     * @since 0.8.0
     */
    public RateLimitResult peek(final String key) {
        blocking.check("peek");
        return blocking.await(calls.peek(key), calls.keys().timeoutNs(), "peek");
    }

    /**
     * Ends a key's window, so that its next call begins a new one. Other clients use up their blocks. One that remembers a refusal checks it in
     * the background, at a call 3 s or more after it last asked. A failure is thrown whatever the fallback, and the call can be repeated.
     *
     * @param key whom to limit, such as a user or an address
     * @return whether it had a window
     * @since 0.8.0
     */
    public boolean reset(final String key) {
        blocking.check("reset");
        return blocking.await(calls.reset(key), calls.keys().timeoutNs(), "reset");
    }

    /**
     * Returns a limiter that decides otherwise when the cluster cannot.
     *
     * @param fallback {@code THROW} by default
     * @return the limiter
     */
    public RateLimiter withFallback(final Fallback fallback) {
        return new RateLimiter(settings.withFallback(fallback));
    }

    /**
     * Returns a limiter that takes no permits ahead. It refuses only at the limit, but every allowed call asks the cluster.
     *
     * @return the limiter
     */
    public RateLimiter withoutBlocks() {
        return new RateLimiter(settings.withoutBlocks());
    }

    /** {@return this limiter with a future-based API} */
    public AsyncRateLimiter async() {
        return new AsyncRateLimiter(settings);
    }
}
