package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisListener;
import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;
import io.quorate.ring.NodeDescriptor;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A connection that waits for replies. Every exception names the server. */
public final class OperatorLink implements RedisListener {
    private final NodeDescriptor node;
    private final long dialNs;
    private final CompletableFuture<RedisConnection> connected = new CompletableFuture<>();
    private volatile @Nullable RedisInfo info;

    OperatorLink(final NodeDescriptor node, final long dialNs) {
        this.node = node;
        this.dialNs = dialNs;
    }

    NodeDescriptor node() {
        return node;
    }

    /** What the server says about itself; waits for the connection. */
    RedisInfo info() throws IOException, InterruptedException {
        connection();
        final RedisInfo told = info;
        if (told == null) {
            throw new IllegalStateException("connected without a description");
        }
        return told;
    }

    /** Sends one command, and reads its reply. */
    <T> T ask(final Consumer<RespWriter> command, final Function<RespReply, T> reader)
            throws IOException, InterruptedException {
        return ask(command, 1, reader);
    }

    /** Sends commands together, and reads their replies; returns what the last one said. An error in any of them is an exception. */
    <T> T ask(final Consumer<RespWriter> commands, final int replies, final Function<RespReply, T> reader)
            throws IOException, InterruptedException {
        return send(new Question<>(commands, replies, reader), Operator.TIMEOUT_NS);
    }

    private <T> T send(final Question<T> question, final long timeoutNs) throws IOException, InterruptedException {
        if (!connection().send(question, question.missing, System.nanoTime() + timeoutNs)) {
            throw failure("the connection was lost", null);
        }
        return await(question.answer, 2 * timeoutNs);
    }

    /** Unlike {@link #info}, it asks the server. */
    RedisInfo currentInfo(final long timeoutNs) throws IOException, InterruptedException {
        return send(
                new Question<>(
                        writer -> writer.encoded(RespWriter.encode(1, "INFO")),
                        1,
                        reply -> RedisInfo.parse(reply.text(0))),
                timeoutNs);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a dial that fails leaves nothing to close
    void close() {
        connected.thenAccept(RedisConnection::close);
    }

    IOException failure(final String problem, final @Nullable Throwable cause) {
        return new IOException(node.address() + ": " + problem, cause);
    }

    private RedisConnection connection() throws IOException, InterruptedException {
        return await(connected, 2 * dialNs);
    }

    private <T> T await(final CompletableFuture<T> future, final long waitNs) throws IOException, InterruptedException {
        try {
            return future.get(waitNs, TimeUnit.NANOSECONDS);
        } catch (final ExecutionException e) {
            final Throwable cause = e.getCause();
            if (cause instanceof UnknownScriptException unknown) {
                throw unknown;
            }
            throw failure(String.valueOf((cause == null ? e : cause).getMessage()), e);
        } catch (final TimeoutException e) {
            throw failure("no answer", e);
        }
    }

    @Override
    public void onConnected(final RedisConnection connection, final RedisInfo about) {
        info = about;
        connected.complete(connection);
    }

    @Override
    public void onClosed(final RedisFailure failure, final String detail) {
        connected.completeExceptionally(new IOException(detail));
    }

    /** The server has not run a command, because it does not know the hash of its script. */
    static final class UnknownScriptException extends IOException {
        private static final long serialVersionUID = 1;

        UnknownScriptException(final String message) {
            super(message);
        }
    }

    private static final class Question<T> extends RedisCall {
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private final Function<RespReply, T> reader;
        private int missing;

        Question(final Consumer<RespWriter> commands, final int replies, final Function<RespReply, T> reader) {
            this.reader = reader;
            this.missing = replies;
            commands.accept(newCommand());
        }

        @Override
        protected void onReply(final RespReply reply) {
            missing--;
            try {
                if (reply.isError()) {
                    answer.completeExceptionally(
                            reply.isError("NOSCRIPT")
                                    ? new UnknownScriptException(reply.shown())
                                    : new IOException(reply.shown()));
                    return;
                }
                final T read = reader.apply(reply);
                if (missing == 0) {
                    answer.complete(read);
                }
            } catch (final RuntimeException e) {
                answer.completeExceptionally(e);
            }
        }

        @Override
        protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
            answer.completeExceptionally(new IOException(detail));
        }
    }
}
