package io.quorate.redis.internal;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.quorate.internal.libraries.Thrown;
import io.quorate.internal.net.FirstAnswer;
import io.quorate.internal.net.Hosts;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect: connects to the first address that answers, logs in, and asks the server about itself, within one time limit.
 *
 * <p><b>Threads.</b> All on one event loop, except the reading of files and the search for an address, which may block.
 */
final class Dial {
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(64 << 10, 256 << 10);

    private final RedisServer server;
    private final Hosts hosts;
    private final RedisLimits limits;
    private final RedisListener listener;
    private final EventLoop loop;
    private final LongSupplier clock;
    private @Nullable RedisConnection connection;

    /** Whether the login has been sent. */
    private boolean connected;

    /** Whether the server has accepted the login, or the dial has failed. */
    private boolean over;

    Dial(
            final RedisServer server,
            final Hosts hosts,
            final RedisLimits limits,
            final RedisListener listener,
            final EventLoop loop,
            final LongSupplier clock) {
        this.server = server;
        this.hosts = hosts;
        this.limits = limits;
        this.listener = listener;
        this.loop = loop;
        this.clock = clock;
    }

    void start(final Executor lookups) {
        final long deadlineNs = System.nanoTime() + limits.dialNs();
        final var unused = loop.schedule(this::timeOut, limits.dialNs(), TimeUnit.NANOSECONDS);
        lookups.execute(() -> reach(deadlineNs));
    }

    /** Does all that may block. */
    private void reach(final long deadlineNs) {
        final RedisServer login;
        final SslContext tls;
        try {
            login = server.withCurrentPassword();
            final RedisTls files = server.tls();
            tls = files == null ? null : files.current();
        } catch (final IOException | RuntimeException | LinkageError e) {
            onLoop(() -> fail(RedisFailure.UNUSABLE, Thrown.text(e)));
            return;
        }
        try {
            final SocketChannel socket = FirstAnswer.connect(hosts, server.host(), server.port(), deadlineNs);
            if (!onLoop(() -> register(socket, tls, login))) {
                close(socket);
            }
        } catch (final SocketTimeoutException e) {
            onLoop(this::timeOut);
        } catch (final IOException | RuntimeException e) {
            onLoop(() -> fail(RedisFailure.DISCONNECTED, DialCauses.text(e)));
        }
    }

    /** Returns false if the threads have stopped; then nobody waits for this dial. */
    private boolean onLoop(final Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (final RejectedExecutionException e) {
            return false;
        }
    }

    private static void close(final SocketChannel socket) {
        try {
            socket.close();
        } catch (final IOException e) {
            // Nothing was sent, and nobody wants it any more.
        }
    }

    private void timeOut() {
        fail(
                RedisFailure.DISCONNECTED,
                "no answer within " + TimeUnit.NANOSECONDS.toMillis(limits.dialNs()) + " ms"
                        + (server.tls() == null
                                ? ""
                                : ". If the server does not speak TLS on this port, use redis:// or valkey://"));
    }

    private void register(final SocketChannel socket, final @Nullable SslContext tls, final RedisServer login) {
        if (over || loop.isShuttingDown()) {
            close(socket);
            return;
        }
        final ChannelFactory<Channel> connectedAlready = () -> new NioSocketChannel(socket);
        new Bootstrap()
                .group(loop)
                .channelFactory(connectedAlready)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(final Channel channel) {
                        prepare(channel, tls);
                    }
                })
                .register()
                .addListener(result -> {
                    if (result.isSuccess()) {
                        logIn(login);
                    } else {
                        close(socket);
                        fail(RedisFailure.DISCONNECTED, DialCauses.text(result.cause()));
                    }
                });
    }

    private void prepare(final Channel channel, final @Nullable SslContext tls) {
        if (tls != null) {
            channel.pipeline().addLast(RedisTls.handler(tls, channel.alloc(), server));
        }
        connection = new RedisConnection(channel, clock, limits, this::ended);
    }

    private void logIn(final RedisServer as) {
        final RedisConnection made = connection;
        if (over || made == null) {
            return;
        }
        connected = true;
        final Login login = new Login(as, this::accept, this::refuse);
        made.send(
                login, login.encode(listener.questions(), listener.clientName()), clock.getAsLong() + limits.dialNs());
    }

    private void accept(final RedisInfo info) {
        if (!over && connection != null) {
            over = true;
            listener.onConnected(connection, info);
        }
    }

    private void refuse(final RedisFailure failure, final String detail) {
        if (failure == RedisFailure.DEADLINE) {
            timeOut();
        } else {
            fail(failure, detail);
        }
    }

    /** Ends the dial, unless it is over. */
    private void fail(final RedisFailure failure, final String detail) {
        if (over) {
            return;
        }
        if (connection == null) {
            ended(failure, detail);
        } else {
            connection.end(failure, detail);
        }
    }

    private void ended(final RedisFailure failure, final String detail) {
        final boolean mayBeTls = !over && connected && server.tls() == null && failure == RedisFailure.DISCONNECTED;
        over = true;
        listener.onClosed(
                failure,
                mayBeTls
                        ? detail + ". If this is a TLS port, turn on TLS (in a URL: rediss:// or valkeys://)"
                        : detail);
    }
}
