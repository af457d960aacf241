package io.quorate.redis.internal;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait for replies, in the order of their commands.
 *
 * <p>A reply does not say which command it answers. So a call whose deadline has passed leaves an orphan in its place, which takes its replies.
 *
 * <p><b>Threads.</b> Event loop only. Callbacks must not call back into this class. <b>Allocation.</b> Only for orphans.
 */
final class SentCalls {

    /** Takes the replies of one or more calls that have ended. */
    private static final class Orphan extends RedisCall {
        @Override
        protected void onReply(final RespReply reply) {}

        @Override
        protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {}
    }

    private final ArrayDeque<RedisCall> calls = new ArrayDeque<>();

    /** Replies that the first call has had. */
    private int answered;

    private int orphaned;

    boolean isEmpty() {
        return calls.isEmpty();
    }

    /** {@return how many replies nobody waits for, as of the last {@link #expire}} */
    int orphaned() {
        return orphaned;
    }

    void add(final RedisCall call) {
        call.isSent = true;
        calls.addLast(call);
    }

    /** Counts a reply, and returns the call that it answers; null if there is none. */
    @Nullable
    RedisCall answer() {
        final RedisCall first = calls.peekFirst();
        if (first == null) {
            return null;
        }
        answered++;
        if (answered == first.replies) {
            calls.pollFirst();
            answered = 0;
        }
        return first;
    }

    /** Ends overdue calls. Returns the earliest deadline of the others, or {@link Deadlines#NONE}. */
    long expire(final long nowNs) {
        long firstNs = Deadlines.NONE;
        Orphan open = null;
        orphaned = -answered;
        for (int i = calls.size(); i > 0; i--) {
            final RedisCall call = calls.removeFirst();
            final boolean isOrphan = call instanceof Orphan;
            final long deadlineNs = isOrphan ? nowNs : call.deadlineNs;
            if (deadlineNs - nowNs > 0) {
                calls.addLast(call);
                firstNs = Deadlines.earlier(firstNs, deadlineNs);
                open = null;
                orphaned = Math.max(0, orphaned);
                continue;
            }
            orphaned += call.replies;
            open = orphan(open, call.replies);
            if (!isOrphan) {
                call.fail(RedisFailure.DEADLINE, true, "no reply by the deadline");
            }
        }
        return firstNs;
    }

    /** Adds replies to the orphan at the end, or to a new one. */
    private Orphan orphan(final @Nullable Orphan last, final int replies) {
        if (last != null) {
            last.replies += replies;
            return last;
        }
        final Orphan added = new Orphan();
        added.replies = replies;
        calls.addLast(added);
        return added;
    }

    void failAll(final RedisFailure failure, final String detail) {
        RedisCall call = calls.pollFirst();
        while (call != null) {
            call.fail(failure, true, detail);
            call = calls.pollFirst();
        }
    }
}
