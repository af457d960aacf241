package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;

/** A command that prepares those after it. Its reply does not matter: if it fails, they are redirected or fail too. */
final class Preamble extends RedisCall {
    static final byte[] READONLY = RespWriter.encode(1, "READONLY");
    static final byte[] ASKING = RespWriter.encode(1, "ASKING");

    Preamble(final byte[] command) {
        newCommand().encoded(command);
    }

    @Override
    protected void onReply(final RespReply reply) {}

    @Override
    protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {}
}
