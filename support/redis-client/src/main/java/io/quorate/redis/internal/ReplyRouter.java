package io.quorate.redis.internal;

import java.util.ArrayDeque;
import java.util.List;

/**
 * Hands what a server sends to the calls that wait for it.
 *
 * <p>The array that answers a {@linkplain RedisBurst burst} is handed over element by element, as it arrives. So a burst of large values needs no more
 * memory than one of them, and each element counts as one reply: its call has its own deadline, as if it were alone.
 *
 * <p><b>Threads.</b> Event loop only. <b>Allocation.</b> Only when more bursts are under way than ever before.
 */
final class ReplyRouter {

    /** A burst whose array has not begun. */
    private static final class Awaited {
        private long repliesBefore;
        private int calls;
    }

    private final RespReader reader;
    private final SentCalls sent;
    private final ArrayDeque<Awaited> bursts = new ArrayDeque<>();
    private final ArrayDeque<Awaited> unused = new ArrayDeque<>();

    /** A copy of the first element of the array that is being read. */
    private final RespReply shared = new RespReply();

    private long expected;
    private long routed;

    /** Elements of that array which are still to come. */
    private int elementsLeft;

    private boolean hasShared;

    ReplyRouter(final RespReader reader, final SentCalls sent) {
        this.reader = reader;
        this.sent = sent;
    }

    /** Notes a call whose own command was written. */
    void expect(final RedisCall call) {
        sent.add(call);
        expected += call.replies;
    }

    /** Notes calls whose common command was written. */
    void expectBurst(final List<RedisCall> calls) {
        final Awaited burst = unused.isEmpty() ? new Awaited() : unused.removeLast();
        burst.repliesBefore = expected;
        burst.calls = calls.size();
        bursts.addLast(burst);
        for (int i = 0; i < calls.size(); i++) {
            expect(calls.get(i));
        }
    }

    /** Takes the next piece from the reader; false if more bytes are needed. */
    boolean routeNext() throws RespException {
        if (elementsLeft > 0) {
            return routeElement();
        }
        final Awaited burst = bursts.peekFirst();
        if (burst != null && burst.repliesBefore == routed) {
            return beginBurst(burst.calls);
        }
        final RespReply reply = reader.next();
        if (reply == null) {
            return false;
        }
        nextCall(reply).reply(reply);
        return true;
    }

    private boolean beginBurst(final int calls) throws RespException {
        if (reader.enterArray(1 + calls)) {
            unused.addLast(bursts.removeFirst());
            elementsLeft = 1 + calls;
            hasShared = false;
            return true;
        }
        final RespReply refusal = reader.next();
        if (refusal == null) {
            return false;
        }
        if (!refusal.isError() && !(refusal.isArray() && refusal.size() == 1)) {
            throw new RespException("the server answered " + calls + " requests with " + refusal.size() + " elements");
        }
        unused.addLast(bursts.removeFirst());
        for (int i = 0; i < calls; i++) {
            nextCall(refusal).burstRefused(refusal);
        }
        return true;
    }

    private boolean routeElement() throws RespException {
        final RespReply element = reader.next();
        if (element == null) {
            return false;
        }
        if (element.isArray()) {
            throw new RespException("the server sent an array inside an array");
        }
        elementsLeft--;
        if (hasShared) {
            nextCall(element).burstReply(shared, element);
        } else {
            shared.copy(element);
            hasShared = true;
        }
        return true;
    }

    private RedisCall nextCall(final RespReply reply) throws RespException {
        final RedisCall call = sent.answer();
        if (call == null) {
            throw new RespException("the server sent a reply without a command: " + reply.shown());
        }
        routed++;
        return call;
    }
}
