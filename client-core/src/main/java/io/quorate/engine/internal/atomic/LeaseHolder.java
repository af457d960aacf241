package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import io.quorate.version.Version;
import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Claims a lease, renews it, and releases it.
 *
 * <p>The key's value names the holder. Claim, renewal and release depend on that value, not on a version, so each can be
 * repeated if it was in doubt.
 *
 * <p><b>Threads.</b> The public methods on any; the rest within the {@link Mailbox}.
 */
public final class LeaseHolder {
    private static final int RENEWALS_PER_TTL = 3;

    /** The holder gives up this share of the TTL early, for clocks that differ a little. */
    private static final int MARGIN_SHARE = 10;

    private static final int RETRY_SHARE = 20;

    /** Timers stand still while the machine is suspended, so the wall clock is checked this often. */
    private static final long LONGEST_TIMER_NS = TimeUnit.SECONDS.toNanos(1);

    private static final String LAPSED = "it could not be renewed within its TTL";
    private static final String CHANGED = "its key has expired, or was changed by somebody else";

    private final LeaseCalls calls;
    private final Env env;
    private final byte[] key;
    private final LeaseValue own;
    private final long ttlMs;
    private final long ttlNs;
    private final long atLeastMs;
    private final CompletableFuture<String> loss = new CompletableFuture<>();

    /** When the last write that has succeeded was asked for. So the lease ends before its key expires. Guarded by this. */
    private Moment written;

    /** Guarded by this. */
    private boolean hasLapsed;

    private volatile boolean wasChanged;
    private volatile boolean isOver;
    private volatile boolean isUsed;
    private volatile boolean awaitsUse;

    @SuppressWarnings("NullAway.Init") // set by begin
    private byte[] value;

    private long token;
    private long claimedNs;

    /** The end of the minimum hold, by the cluster's clocks. */
    private long notBeforeMs;

    /** Null if it has met no other waiter. */
    private LeaseCalls.@Nullable Operation leavingQueue;

    private Timers.@Nullable Timer timer;

    private volatile @Nullable Handle handle;

    /** The user's object for this lease, and what to do once it is unreachable. */
    private record Handle(WeakReference<Object> reference, Runnable notice) {}

    /**
     * An instant on both clocks. The monotonic clock stops during a suspend, and the wall clock can be set back, so the
     * longer of the two elapsed times counts.
     */
    private record Moment(long ns, long wallMs) {
        static Moment now(final Env env) {
            return new Moment(env.nowNs(), env.wallMs());
        }

        long ageNs(final Env env) {
            return Math.max(env.nowNs() - ns, TimeUnit.MILLISECONDS.toNanos(env.wallMs() - wallMs));
        }
    }

    /** Create it right before its {@link #claim}. */
    LeaseHolder(
            final LeaseCalls calls, final byte[] key, final LeaseValue own, final long ttlMs, final long atLeastMs) {
        this.calls = calls;
        this.env = calls.env();
        this.key = key;
        this.own = own;
        this.ttlMs = ttlMs;
        this.ttlNs = TimeUnit.MILLISECONDS.toNanos(ttlMs);
        this.atLeastMs = atLeastMs;
        this.written = Moment.now(env);
    }

    /** Frees the key if it is this waiter's, and ends the chances of claims and renewals that are in doubt. */
    static Change free(final LeaseValue own) {
        return Changes.as(Change.Kind.SETTLING, present -> own.isIn(present) ? Change.Edit.DELETE : null);
    }

    /** The claim's edit; null if somebody else holds the lease. */
    Change.@Nullable Edit claim(final @Nullable Entry present, final Version version) {
        return present == null || own.isIn(present)
                ? new Change.Edit(own.encode(env.wallMs(), version.timestamp()), Math.max(ttlMs, atLeastMs))
                : null;
    }

    /** Begins to renew what the claim has written. A release also waits for {@code leaving}, since the process may end next. */
    void begin(final Entry claimed, final LeaseCalls.@Nullable Operation leaving) {
        value = claimed.value();
        token = claimed.version().timestamp();
        claimedNs = env.nowNs();
        notBeforeMs = atLeastMs == 0 ? 0 : claimed.expiresAtMs() - Math.max(ttlMs, atLeastMs) + atLeastMs;
        leavingQueue = leaving;
        check();
    }

    public long token() {
        return token;
    }

    /** Once false, it stays false. */
    public synchronized boolean isHeld() {
        hasLapsed |= leftNs() <= 0;
        return !isOver && !hasLapsed;
    }

    /** Why a rival may have held the lease by now, or null. A closed client is no reason, since the key stays for its TTL. */
    public synchronized @Nullable String whyNotExclusive() {
        if (wasChanged) {
            return CHANGED;
        }
        return hasLapsed || leftNs() <= 0 ? LAPSED : null;
    }

    /** The listener gets the reason; never if the lease is released first. */
    public void onLoss(final Consumer<String> listener) {
        final var unused = loss.thenAccept(listener);
    }

    /** Notes that some code has received the lease. */
    public void noteUse() {
        isUsed = true;
    }

    public boolean isUsed() {
        return isUsed;
    }

    /** Until its first use, the lease is not renewed, and is released if it becomes {@linkplain #onUnreachable unreachable}. */
    public void suspendRenewals() {
        awaitsUse = true;
    }

    private boolean isSuspended() {
        return awaitsUse && !isUsed;
    }

    /** Ends the lease. {@code onEnd} gets the error, or null. */
    public void release(final Consumer<@Nullable Throwable> onEnd) {
        isOver = true;
        calls.post(() -> {
            calls.cancel(timer);
            calls.runUrgently(key, releasing(), Long.MAX_VALUE).onEnd(release -> {
                noteRelease(release);
                LeaseCalls.whenEnded(leavingQueue, () -> onEnd.accept(release.error()));
            });
        });
    }

    /** A changed key proves nothing after the TTL. Nor does a free or taken lease, if an earlier attempt may have released it. */
    private void noteRelease(final LeaseCalls.Operation release) {
        final Verdict verdict = release.verdict();
        if (verdict == null || verdict.isApplied() || leftNs() <= 0) {
            return;
        }
        final boolean hasOrdinaryValue = verdict.before() != null && !LeaseGuard.isLease(verdict.before());
        if (hasOrdinaryValue || !release.mayHaveAppliedBefore()) {
            wasChanged = true;
        }
    }

    /** Why a renewal, or the release, has found that a rival may have held the lease; otherwise null. */
    public @Nullable String whyChanged() {
        return wasChanged ? CHANGED : null;
    }

    /** Runs a task that completes a user's future. */
    public void complete(final Runnable task) {
        calls.complete(task);
    }

    /** The same after a delay. */
    public void completeAfter(final long delayNs, final Runnable task) {
        calls.post(() -> calls.after(delayNs, () -> complete(task)));
    }

    /** Runs a notice once, if an object becomes unreachable while the lease is held. The notice must not refer to the object. */
    public void onUnreachable(final Object owner, final Runnable notice) {
        handle = new Handle(new WeakReference<>(owner), notice);
    }

    private void checkHandle() {
        final Handle watched = handle;
        if (watched != null && watched.reference.refersTo(null) && isHeld()) {
            handle = null;
            if (isSuspended()) {
                // If that fails, the TTL ends it.
                release(error -> {});
            } else {
                complete(watched.notice);
            }
        }
    }

    private Change releasing() {
        if (TimeUnit.NANOSECONDS.toMillis(env.nowNs() - claimedNs) < atLeastMs) {
            return Changes.ifValue(value, present -> new Change.Edit(value, 1, notBeforeMs));
        }
        return Changes.release(value);
    }

    private synchronized long ageNs() {
        return written.ageNs(env);
    }

    private long leftNs() {
        return ttlNs - ttlNs / MARGIN_SHARE - ageNs();
    }

    private synchronized void extend(final Moment asked) {
        if (isHeld()) {
            written = asked;
        }
    }

    private void check() {
        checkHandle();
        final long dueInNs = ttlNs / RENEWALS_PER_TTL - ageNs();
        if (!calls.isRunning()) {
            lose("the client was closed");
        } else if (!isHeld()) {
            lose(isSuspended() ? "every stage that should receive it was skipped" : LAPSED);
        } else if (isSuspended()) {
            checkAfter(ttlNs / RETRY_SHARE);
        } else if (dueInNs > 0) {
            checkAfter(dueInNs);
        } else {
            final Moment asked = Moment.now(env);
            final Change.Edit renewed = new Change.Edit(value, ttlMs, notBeforeMs);
            // Ends with the lease at the latest, so that the notice of a loss is on time.
            calls.renew(key, Changes.ifValue(value, present -> renewed), Math.max(1, leftNs()))
                    .onEnd(renewal -> onRenewal(asked, renewal.verdict()));
        }
    }

    private void checkAfter(final long delayNs) {
        timer = calls.after(Math.min(Math.min(delayNs, leftNs()), LONGEST_TIMER_NS), this::check);
    }

    private void onRenewal(final Moment asked, final @Nullable Verdict verdict) {
        if (verdict == null) {
            checkAfter(Math.max(0, ttlNs / RETRY_SHARE - asked.ageNs(env)));
        } else if (verdict.isApplied()) {
            extend(asked);
            check();
        } else {
            wasChanged = true;
            lose(CHANGED);
        }
    }

    private void lose(final String reason) {
        if (!isOver) {
            isOver = true;
            calls.tellLoss(() -> loss.complete(reason));
        }
    }
}
