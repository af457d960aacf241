package io.quorate.target.redis.internal;

import io.quorate.target.NodeListener.Request;
import io.quorate.target.Outcome;
import io.quorate.target.Target;

/** Sends all gets over one link, and everything else over another or the same. */
final class FixedCall extends RedisTargetCall {
    private final RedisLink reader;
    private final RedisLink writer;

    FixedCall(
            final RedisLink reader, final RedisLink writer, final long timeoutNs, final Target.Completion completion) {
        super(timeoutNs, completion);
        this.reader = reader;
        this.writer = writer;
    }

    @Override
    void route(final byte[] key, final Request request, final long deadlineNs) {
        final RedisLink link = request == Request.GET ? reader : writer;
        if (!sendOn(link, deadlineNs)) {
            end(Outcome.NOT_SENT, link.notConnected());
        }
    }
}
