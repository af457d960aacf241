package io.quorate.engine.internal.limit;

import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import io.quorate.transport.AtomicStates;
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

    /** After this time, a remembered refusal is checked, since somebody may have reset the window. */
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(3);

    final WindowLimit limit;
    final String key;

    /** Read without the lock, to choose what to evict. */
    volatile long usedNs;

    private final Env env;
    private final SustainedUse sustained = new SustainedUse();
    private long window = NO_WINDOW;
    private Version version = Version.NONE;
    private long earliestEndNs;
    private long latestEndNs;

    // Both clocks from before the last answer, since a suspended machine stops one.
    private long askedNs;
    private long askedMs;

    private volatile long checkNs;

    private long left;
    private long block;
    private long used;
    private long usedBefore;

    /** The window's atomic key. Kept only for a block, since a flood of long keys would fill the heap. */
    private byte @Nullable [] counterKey;

    /** The one request at a time that may take a block. */
    private @Nullable PermitRequest refill;

    /** Whether somebody looks after its block, to give it back once it is idle. */
    private boolean isWatched;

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
            spend(permits);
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
                sustained.expected(nowNs),
                nowNs,
                env.wallMs());
        refill = refills ? request : refill;
        return request;
    }

    /** The use in the known window, unless a whole other one may have followed it. */
    private long recentUse(final long nowNs) {
        return nowNs - earliestEndNs < TimeUnit.MILLISECONDS.toNanos(limit.windowMs()) ? used : 0;
    }

    public synchronized PermitDecision onVerdict(
            final byte[] atomicKey, final PermitRequest request, final Verdict verdict) {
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
            if (usedBefore == 0) {
                sustained.restart(request.askedNs());
            }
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
        counterKey = block > 0 ? atomicKey : null;
        if (spent > 0) {
            spend(spent);
        }
        final PermitDecision fromBlock = taken > 0 ? null : tryLocally(request.permits());
        return fromBlock == null ? decision(taken > 0, nowNs) : fromBlock;
    }

    private void spend(final long permits) {
        used += permits;
        sustained.add(permits);
    }

    /** Gives up its block, so that no call and no second return can use it. Null if it has none, or the window is over. */
    synchronized @Nullable PermitReturn takeBlock() {
        final long unused = block;
        block -= unused;
        return unused == 0 || counterKey == null || env.nowNs() - latestEndNs >= 0
                ? null
                : new PermitReturn(counterKey, window, unused);
    }

    /** True if it has a block that nobody watches yet. The caller then asks {@link #takeIdleBlock} until {@link #staysWatched} is false. */
    public synchronized boolean beginWatch() {
        final boolean begins = block > 0 && !isWatched;
        isWatched |= begins;
        return begins;
    }

    public synchronized void endWatch() {
        isWatched = false;
    }

    /** Ends the watch if there is no block to give back any more. */
    public synchronized boolean staysWatched() {
        isWatched = block > 0 && env.nowNs() - latestEndNs < 0;
        return isWatched;
    }

    /** As {@link #takeBlock}, if no call has come for so long. This client may ask for those permits again. */
    public synchronized @Nullable PermitReturn takeIdleBlock(final long idleNs) {
        final PermitReturn idle = env.nowNs() - usedNs < idleNs ? null : takeBlock();
        left += idle == null ? 0 : idle.permits();
        return idle;
    }

    /** Takes back a block that has surely not been returned. */
    public synchronized void keep(final PermitReturn unreturned) {
        if (unreturned.window() == window) {
            block += unreturned.permits();
            left = Math.max(0, left - unreturned.permits());
            counterKey = unreturned.counter();
        }
    }

    /** For the refusal that it has just given. */
    boolean isCheckDue() {
        return usedNs - checkNs >= 0;
    }

    void postponeCheck() {
        checkNs = env.nowNs() + CHECK_NS;
    }

    /** {@link #onRead} needs this from before its get. */
    public synchronized long knownWindow() {
        return window;
    }

    /** Takes the counter that a get has found, and returns what a call for one permit would get. Throws if it is no number. */
    public synchronized PermitDecision onRead(final long knownWindow, final Verdict read) {
        final long nowNs = env.nowNs();
        final Entry counter = read.after();
        final long rest = Math.max(0, limit.permits() - PermitRequest.countOf(counter));
        if (counter != null && counter.expiresAtMs() == window) {
            // If that is too much, it costs one request, and no permit.
            left = rest;
            return decision(remaining(nowNs) > 0, nowNs);
        }
        if (window == knownWindow) {
            forget();
        }
        if (counter == null || counter.expiresAtMs() == AtomicStates.NEVER) {
            return new PermitDecision(rest > 0, rest, 0, NO_WINDOW);
        }
        final long leftMs = counter.expiresAtMs() - read.found().clocks().earliestMs(nowNs);
        return new PermitDecision(
                rest > 0, rest, TimeUnit.MILLISECONDS.toNanos(Math.max(0, leftMs)), counter.expiresAtMs());
    }

    /** Its window is over. The next call asks the cluster. */
    synchronized void forget() {
        used = 0;
        window = NO_WINDOW;
        block = 0;
    }

    private long remaining(final long nowNs) {
        return left + (nowNs - earliestEndNs < 0 ? block : 0);
    }

    private void noteEnd(final PermitRequest request, final Clocks clocks, final long nowNs) {
        earliestEndNs = nowNs + TimeUnit.MILLISECONDS.toNanos(window - clocks.latestMs(nowNs));
        latestEndNs = nowNs + TimeUnit.MILLISECONDS.toNanos(window - clocks.earliestMs(nowNs));
        checkNs = nowNs + CHECK_NS;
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
        return new PermitDecision(isAllowed, remaining(nowNs), Math.max(0, latestEndNs - nowNs), window);
    }
}
