package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.window.Shedding;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Chain;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.time.Env;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait, in order, because too many keys have a round under way. They have sent nothing, so one that
 * waits too long fails as not applied.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class Backlog {

    /** A search for overdue calls is followed by a pause of this much per call, which bounds its share of the time. */
    private static final long PAUSE_PER_CALL_NS = 200;

    private final Env env;
    private final Mailbox mailbox;
    private final Answers answers;
    private final Shedding shedding;
    private final Chain<Proposal> calls = new Chain<>();

    /** Null unless {@link #hasCallOf} is needed. */
    private final @Nullable Map<ByteBuffer, Integer> countsByKey;

    /** One for all calls, since a burst of timers with the same deadline is slow on a wheel. */
    private Timers.@Nullable Timer timer;

    Backlog(
            final Env env,
            final Mailbox mailbox,
            final Answers answers,
            final Shedding shedding,
            final @Nullable Map<ByteBuffer, Integer> countsByKey) {
        this.countsByKey = countsByKey;
        this.shedding = shedding;
        this.env = env;
        this.mailbox = mailbox;
        this.answers = answers;
    }

    int size() {
        return calls.size();
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    void add(final AtomicCall call) {
        wakeAt(latestBeginNs(call));
        calls.add(call);
        count(call, 1);
    }

    boolean hasCallOf(final byte[] key) {
        return countsByKey != null && !isEmpty() && countsByKey.containsKey(ByteBuffer.wrap(key));
    }

    private boolean remove(final AtomicCall call) {
        final boolean wasHere = calls.remove(call);
        if (wasHere) {
            count(call, -1);
        }
        return wasHere;
    }

    private void count(final AtomicCall call, final int change) {
        if (countsByKey != null) {
            countsByKey.merge(
                    ByteBuffer.wrap(call.key), change, (count, added) -> count + added == 0 ? null : count + added);
        }
    }

    /** The oldest call; there must be one. */
    AtomicCall first() {
        return (AtomicCall) calls.first();
    }

    AtomicCall take() {
        final AtomicCall call = first();
        remove(call);
        return call;
    }

    /** Does nothing unless the call waits here. */
    void fail(final AtomicCall call, final QuorateException cause) {
        if (remove(call)) {
            answers.fail(call, cause);
        }
    }

    private long latestBeginNs(final AtomicCall call) {
        return shedding.latestBeginNs(call.deadlineNs(), call.timeoutNs());
    }

    private void wakeAt(final long atNs) {
        if (timer == null || atNs - timer.atNs < 0) {
            final Timers.Timer later = timer;
            timer = mailbox.schedule(atNs, this::failOverdue);
            mailbox.cancel(later);
        }
    }

    private void failOverdue() {
        timer = null;
        final long nowNs = env.nowNs();
        long leftNs = Long.MAX_VALUE;
        for (Proposal next = isEmpty() ? null : calls.first(); next != null; ) {
            final AtomicCall call = (AtomicCall) next;
            next = call.next();
            if (nowNs - latestBeginNs(call) >= 0) {
                remove(call);
                shedding.onFailure(call.timeoutNs(), nowNs);
                answers.failUnsent(call);
            } else {
                leftNs = Math.min(leftNs, latestBeginNs(call) - nowNs);
            }
        }
        if (!isEmpty()) {
            wakeAt(nowNs + Math.max(leftNs, calls.size() * PAUSE_PER_CALL_NS));
        }
    }
}
