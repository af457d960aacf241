package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A command that a client sends beside its requests, without waiting for the reply. */
final class SideCall<T> extends RedisCall {
    private final Function<RespReply, T> reader;
    private final Consumer<@Nullable T> then;

    private SideCall(final Function<RespReply, T> reader, final Consumer<@Nullable T> then) {
        this.reader = reader;
        this.then = then;
    }

    /** Sends a command. {@code then} is called once: with what was read, or with null if the command or the reader has failed. */
    static <T> void send(
            final RedisConnection connection,
            final Consumer<RespWriter> command,
            final long timeoutNs,
            final Function<RespReply, T> reader,
            final Consumer<@Nullable T> then) {
        final SideCall<T> call = new SideCall<>(reader, then);
        command.accept(call.newCommand());
        if (!connection.send(call, 1, System.nanoTime() + timeoutNs)) {
            then.accept(null);
        }
    }

    @Override
    protected void onReply(final RespReply reply) {
        then.accept(reply.isError() ? null : read(reply));
    }

    private @Nullable T read(final RespReply reply) {
        try {
            return reader.apply(reply);
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            return null;
        }
    }

    @Override
    protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
        then.accept(null);
    }
}
