package io.quorate.engine.internal.limit;

import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import io.quorate.version.Version;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a client knows of one key's window: how much is left, and which permits it holds ahead.
 *
 * <p>The end of a window is uncertain by about a round trip. A block ends at the earliest possible moment, so that it never serves the next
 * window. The remainder is remembered until the latest, so that the next request finds a new window.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Allowance {
    private static final long NO_WINDOW = Long.MIN_VALUE;

    final WindowLimit limit;
    final String key;

    /** Read without the lock, to choose what to evict. */
    volatile long usedNs;

    private final Env env;
    private long window = NO_WINDOW;
    private Version version = Version.NONE;
    private long earliestEndNs;
    private long latestEndNs;

    // Both clocks from before the last answer, since a suspended machine stops one.
    private long askedNs;
    private long askedMs;

    private long left;
    private long block;
    private long used;
    private long usedBefore;

    /** The one request at a time that may take a block. */
    private @Nullable PermitRequest refill;

    Allowance(final WindowLimit limit, final String key, final Env env) {
        this.limit = limit;
        this.key = key;
        this.env = env;
        this.usedNs = env.nowNs();
    }

    /** Null if only the cluster can decide. */
    public synchronized @Nullable PermitDecision tryLocally(final long permits) {
        final long nowNs = env.nowNs();
        usedNs = nowNs;
        if (window == NO_WINDOW
                || nowNs - latestEndNs >= 0
                || !Clocks.haveKeptPace(env.wallMs() - askedMs, nowNs - askedNs)) {
            return null;
        }
        if (permits <= block && nowNs - earliestEndNs < 0) {
            block -= permits;
            used += permits;
            return decision(true, nowNs);
        }
        final long usable = nowNs - earliestEndNs < 0 ? block : 0;
        return permits > left + usable ? decision(false, nowNs) : null;
    }

    /** {@link #onVerdict} or {@link #onFailure} must follow. */
    public synchronized PermitRequest newRequest(final long permits) {
        final long nowNs = env.nowNs();
        final long credit = block < permits ? block : 0;
        block -= credit;
        final boolean refills = refill == null;
        final PermitRequest request = new PermitRequest(
                limit,
                permits,
                window,
                credit,
                refills && block == 0 ? Math.max(used, usedBefore) : 0,
                refills ? recentUse(nowNs) : 0,
                nowNs,
                env.wallMs());
        refill = refills ? request : refill;
        return request;
    }

    /** The use in the known window, unless a whole other one may have followed it. */
    private long recentUse(final long nowNs) {
        return nowNs - earliestEndNs < TimeUnit.MILLISECONDS.toNanos(limit.windowMs()) ? used : 0;
    }

    public synchronized PermitDecision onVerdict(final PermitRequest request, final Verdict verdict) {
        endRefill(request);
        final long nowNs = env.nowNs();
        final Entry counter = Objects.requireNonNull(verdict.after());
        final long count = PermitRequest.countOf(counter);
        final long taken = count - PermitRequest.countOf(verdict.before());
        final long rest = Math.max(0, limit.permits() - count);
        if (counter.expiresAtMs() != window) {
            if (counter.version().compareTo(version) < 0 && nowNs - latestEndNs < 0) {
                // An answer of the next window has overtaken it.
                return new PermitDecision(taken > 0, rest, 0, counter.expiresAtMs());
            }
            usedBefore = recentUse(nowNs);
            window = counter.expiresAtMs();
            version = counter.version();
            left = rest;
            block = 0;
            used = 0;
        }
        noteEnd(request, verdict.found().clocks(), nowNs);
        final long spent = taken > 0 ? request.permits() : 0;
        left = Math.min(left, rest);
        block += request.creditIn(verdict.before()) + taken - spent;
        used += spent;
        final PermitDecision fromBlock = taken > 0 ? null : tryLocally(request.permits());
        return fromBlock == null ? decision(taken > 0, nowNs) : fromBlock;
    }

    private void noteEnd(final PermitRequest request, final Clocks clocks, final long nowNs) {
        final long ownMs = env.wallMs();
        earliestEndNs = nowNs + TimeUnit.MILLISECONDS.toNanos(window - clocks.latestMs(nowNs, ownMs));
        latestEndNs = nowNs + TimeUnit.MILLISECONDS.toNanos(window - clocks.earliestMs(nowNs, ownMs));
        askedNs = request.askedNs();
        askedMs = request.askedMs();
    }

    /** What the request may have taken is lost, with its credit. Idempotent. */
    public synchronized void onFailure(final PermitRequest request) {
        endRefill(request);
    }

    @SuppressWarnings("ReferenceEquality") // two calls may ask for the same
    private void endRefill(final PermitRequest request) {
        refill = refill == request ? null : refill;
    }

    private PermitDecision decision(final boolean isAllowed, final long nowNs) {
        return new PermitDecision(
                isAllowed, left + (nowNs - earliestEndNs < 0 ? block : 0), Math.max(0, latestEndNs - nowNs), window);
    }
}
