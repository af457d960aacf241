package io.quorate.redis.internal;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A call that remembers its ends as text. */
final class TestCall extends RedisCall {
    private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();

    TestCall(final String... command) {
        newCommand().encoded(RespWriter.encode(command.length, command));
    }

    @Override
    protected void onReply(final RespReply reply) {
        ends.add(reply.kind(0) == RespReply.Kind.NULL ? "null" : reply.text(0));
    }

    @Override
    protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
        ends.add(failure + (sent ? " sent" : " unsent"));
    }

    /** The next end, without waiting for it; null if there is none. */
    String end() {
        return ends.poll();
    }

    String await() throws InterruptedException {
        return ends.poll(20, TimeUnit.SECONDS);
    }
}
