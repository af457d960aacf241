package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.operation.PhaseStart;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.KeySizes;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.ring.KeyHash;
import io.quorate.time.Env;
import java.util.LinkedHashMap;

/**
 * The send windows of atomic keys: one for each {@link SizeClass}. A client with a fixed window uses only that of small values.
 *
 * <p>The calls of one key begin in their order. So every call passes the backlog of small values first. From its front, a call moves to
 * the other backlog if its value is large, or if a call of its key waits there.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class RoundWindows {
    final RoundWindow small;
    final RoundWindow large;
    private final boolean isAdaptive;
    private final KeySizes sizes = new KeySizes();

    RoundWindows(
            final AdaptiveLimit.Settings settings,
            final PhaseStart phases,
            final Env env,
            final Mailbox mailbox,
            final Answers answers) {
        this.isAdaptive = settings.isAdaptive();
        this.small = new RoundWindow(
                settings,
                SizeClass.SMALL,
                phases,
                shedding -> new Backlog(env, mailbox, answers, shedding, null),
                env.nowNs());
        this.large = new RoundWindow(
                settings,
                SizeClass.LARGE,
                phases,
                shedding -> new Backlog(env, mailbox, answers, shedding, new LinkedHashMap<>()),
                env.nowNs());
        large.limit.takeDistanceFrom(small.limit);
    }

    RoundWindow of(final SizeClass size) {
        return size == SizeClass.LARGE ? large : small;
    }

    /** Chooses the window of a call that no call in the backlog of small values precedes. */
    RoundWindow choose(final AtomicCall call) {
        if (isAdaptive && call.handler.lease() == null) {
            if (call.hasValue()) {
                learn(call, SizeClass.of(call.bytes));
            }
            call.size = large.backlog.hasCallOf(call.key) ? SizeClass.LARGE : guess(call);
        }
        return of(call.size);
    }

    private SizeClass guess(final AtomicCall call) {
        return sizes.hasSeenLarge() ? sizes.guess(hashOf(call), call.hasValue() ? call.bytes : 0) : SizeClass.SMALL;
    }

    void onVerdict(final AtomicCall call, final Verdict verdict) {
        final Entry after = verdict.after();
        if (!call.hasValue() && call.handler.lease() == null) {
            learn(call, SizeClass.of(after == null ? 0 : call.bytes + after.value().length));
        }
    }

    void onTimeout(final AtomicCall call) {
        if (!call.hasValue() && sizes.hasSeenLarge()) {
            sizes.onReadTimeout(hashOf(call));
        }
    }

    private void learn(final AtomicCall call, final SizeClass size) {
        // While all values are small, the table has no entry to look up.
        final long hash = size == SizeClass.LARGE || sizes.hasSeenLarge() ? hashOf(call) : 0;
        if (call.hasValue()) {
            sizes.onWritten(hash, size);
        } else {
            sizes.onRead(hash, size);
        }
    }

    private static long hashOf(final AtomicCall call) {
        return KeyHash.XXH3_64.hash(call.key, 0, call.key.length);
    }

    /** Does nothing unless the call waits in a backlog. */
    void fail(final AtomicCall call, final QuorateException cause) {
        small.backlog.fail(call, cause);
        large.backlog.fail(call, cause);
    }
}
