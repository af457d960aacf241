package io.quorate;

import io.quorate.error.QuorateException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link RateLimiter} has decided.
 *
 * @param allowed whether the call has got its permits. A refused call takes none
 * @param limit the permits of one window, for the header {@code RateLimit-Limit}
 * @param remaining how many this client can still get in this window, for {@code RateLimit-Remaining}. Other clients may have taken some since it
 *     last asked
 * @param resetAfter the time until the window has ended, for {@code RateLimit-Reset}
 * @param failure null, unless the {@link RateLimiter.Fallback} has decided. Then {@code remaining} and {@code resetAfter} are 0
 * @since 0.7.0
 */
public record RateLimitResult(
        boolean allowed,
        long limit,
        long remaining,
        Duration resetAfter,
        @Nullable QuorateException failure) {

    /** {@return the value for the header {@code Retry-After}: 0 if the call is allowed, or else {@link #resetAfter()}, rounded up to 1 or more} */
    public long retryAfterSeconds() {
        return allowed ? 0 : Math.max(1, resetAfter.plusSeconds(1).minusNanos(1).toSeconds());
    }
}
