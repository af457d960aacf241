package io.quorate.scan.internal;

import io.quorate.error.ClockSkewException;
import io.quorate.quorum.WriteOrder;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tells a job whether a version from a clock that is ahead has kept its write from taking effect. */
public final class LostWrites {
    private LostWrites() {}

    /** Whether the version is so far ahead that a wrong clock must have written it. */
    public static boolean isFromTheFuture(final @Nullable Version version, final long wallMs) {
        return version != null
                && HybridLogicalClock.wallMsOf(version.timestamp()) - wallMs > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
    }

    /** Gives a write the result {@code blocked} if it fails for such a version, so that a job goes on with its other keys. */
    public static <T> CompletableFuture<T> orIfBlocked(final CompletableFuture<T> write, final T blocked) {
        return write.exceptionallyCompose(
                fault -> Retries.causeOf(fault) instanceof ClockSkewException skew && skew.futureVersion() != null
                        ? CompletableFuture.completedFuture(blocked)
                        : CompletableFuture.failedFuture(fault));
    }

    /** Whether a write may have had no effect. In real-time order, only a concurrent write can supersede it, and then counts as the later one. */
    public static boolean isHidden(final WriteOrder order, final boolean superseded) {
        return superseded && order == WriteOrder.CLOCK;
    }
}
