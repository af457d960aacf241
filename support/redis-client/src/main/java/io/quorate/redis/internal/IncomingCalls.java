package io.quorate.redis.internal;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The way of calls from any thread to the event loop: a linked stack that the loop takes as a whole.
 *
 * <p><b>Threads.</b> Lock-free. Any thread may push; only the event loop takes. <b>Allocation.</b> None: the calls are the links.
 */
final class IncomingCalls {

    /** What became of a push. */
    enum Pushed {
        /** The loop must be told. */
        FIRST,
        /** Another call is waiting, so the loop has been told. */
        BEHIND,
        /** The connection has ended. */
        REFUSED
    }

    private static final class End extends RedisCall {
        @Override
        protected void onReply(final RespReply reply) {}

        @Override
        protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {}
    }

    private static final RedisCall END = new End();

    private final AtomicReference<@Nullable RedisCall> last = new AtomicReference<>();

    Pushed push(final RedisCall call) {
        while (true) {
            final RedisCall before = last.get();
            if (before == END) {
                return Pushed.REFUSED;
            }
            call.next = before;
            if (last.compareAndSet(before, call)) {
                return before == null ? Pushed.FIRST : Pushed.BEHIND;
            }
        }
    }

    /**
     * Moves all calls to the end of a queue, in the order of their pushes. Not after {@link #end}.
     *
     * @return their earliest deadline, or {@link Deadlines#NONE}
     */
    long moveTo(final ArrayDeque<RedisCall> queue) {
        return move(last.getAndSet(null), queue);
    }

    /** Moves all calls as {@link #moveTo} does, and refuses all later pushes. */
    void end(final ArrayDeque<RedisCall> queue) {
        move(last.getAndSet(END), queue);
    }

    private static long move(final @Nullable RedisCall newest, final ArrayDeque<RedisCall> queue) {
        RedisCall oldest = null;
        RedisCall call = newest;
        while (call != null) {
            final RedisCall before = call.next;
            call.next = oldest;
            oldest = call;
            call = before;
        }
        long firstNs = Deadlines.NONE;
        while (oldest != null) {
            firstNs = Deadlines.earlier(firstNs, oldest.queueDeadlineNs);
            final RedisCall after = oldest.next;
            oldest.next = null;
            queue.addLast(oldest);
            oldest = after;
        }
        return firstNs;
    }
}
