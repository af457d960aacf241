package io.quorate.target.redis.internal;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.quorate.internal.net.PeerText;
import io.quorate.redis.internal.RedisServer;
import io.quorate.target.internal.SourceException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** A connection on which a {@link RedisSource} sends commands in rounds. It never reconnects: a cursor means nothing to another process. One thread. */
final class SourceServer implements AutoCloseable {
    /** A round may bring several MiB over a narrow link. */
    private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(30);

    private static final Pattern PASSING =
            Pattern.compile("(MOVED|ASK|TRYAGAIN|CLUSTERDOWN|MASTERDOWN|LOADING|BUSY)\\b");

    private static final long PING_MS = 500;

    private final String address;
    private final Future<?> pings;
    private final StatefulRedisConnection<byte[], byte[]> connection;
    private final List<AsyncCommand<byte[], byte[], Boolean>> round = new ArrayList<>();

    SourceServer(final RedisClient client, final RedisServer server) {
        this.address = server.address();
        try {
            this.connection = client.connect(ByteArrayCodec.INSTANCE, LettuceSetup.uri(server, ROUND_TIMEOUT));
        } catch (final RedisException e) {
            throw new SourceException("cannot connect to " + address + ": " + LettuceCall.text(e), true, e);
        }
        connection.setAutoFlushCommands(false);
        this.pings = client.getResources()
                .eventExecutorGroup()
                .scheduleWithFixedDelay(this::ping, PING_MS, PING_MS, TimeUnit.MILLISECONDS);
    }

    /** A server with a {@code timeout} would close the connection while the others are scanned. */
    private void ping() {
        final var unused = connection.async().ping();
        connection.flushCommands();
    }

    /** Adds a command to the round. Its arguments are bytes, or stand for their text. */
    FlatReply send(final CommandType type, final long maxReplyBytes, final Object... arguments) {
        final CommandArgs<byte[], byte[]> args = new CommandArgs<>(ByteArrayCodec.INSTANCE);
        for (final Object argument : arguments) {
            args.add(
                    argument instanceof byte[] bytes
                            ? bytes
                            : argument.toString().getBytes(StandardCharsets.UTF_8));
        }
        final FlatReply reply = new FlatReply(maxReplyBytes);
        round.add(new AsyncCommand<>(new Command<>(type, reply, args)));
        return reply;
    }

    /** Sends the round, and waits for its replies. A key may change its type at any time, so that error only stays in the reply. */
    void await() throws InterruptedException {
        if (round.isEmpty()) {
            return;
        }
        final List<AsyncCommand<byte[], byte[], Boolean>> sent = List.copyOf(round);
        round.clear();
        connection.dispatch(sent);
        connection.flushCommands();
        final long endNs = System.nanoTime() + ROUND_TIMEOUT.toNanos();
        // The last one first, so that this thread is woken once.
        for (int i = sent.size() - 1; i >= 0; i--) {
            try {
                sent.get(i).get(endNs - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (final ExecutionException | CancellationException e) {
                check(sent.get(i), e);
            } catch (final TimeoutException e) {
                throw new SourceException(
                        address + " has not answered within " + ROUND_TIMEOUT.toSeconds() + " s", true, e);
            }
        }
    }

    private void check(final AsyncCommand<byte[], byte[], Boolean> command, final Exception failure) {
        if (!(failure.getCause() instanceof RedisCommandExecutionException refusal)) {
            throw new SourceException(
                    "the connection to " + address + " has ended: " + LettuceCall.text(failure), true, failure);
        }
        final String error = String.valueOf(refusal.getMessage());
        if (!error.startsWith("WRONGTYPE")) {
            throw new SourceException(
                    address + " refuses " + command.getType() + ": " + PeerText.clean(error)
                            + (error.startsWith("NOPERM") ? "; the user needs +@read on all keys that it copies" : ""),
                    PASSING.matcher(error).lookingAt(),
                    failure);
        }
    }

    /** A round of one command. */
    FlatReply ask(final CommandType type, final Object... arguments) throws InterruptedException {
        final FlatReply reply = send(type, Long.MAX_VALUE, arguments);
        await();
        return reply;
    }

    @Override
    public void close() {
        pings.cancel(false);
        connection.close();
    }
}
