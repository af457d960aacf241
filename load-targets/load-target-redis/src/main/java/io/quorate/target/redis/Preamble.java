package io.quorate.target.redis;

import io.quorate.redis.RedisCall;
import io.quorate.redis.RedisFailure;
import io.quorate.redis.RespReply;
import io.quorate.redis.RespWriter;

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
