package io.quorate.redis;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect: looks up the address, connects, logs in, and asks the server about itself, within one time limit.
 *
 * <p><b>Threads.</b> All on one event loop, except the lookup and the reading of TLS files, which may block.
 */
final class Dial {
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(64 << 10, 256 << 10);

    private final RedisServer server;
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
            final RedisLimits limits,
            final RedisListener listener,
            final EventLoop loop,
            final LongSupplier clock) {
        this.server = server;
        this.limits = limits;
        this.listener = listener;
        this.loop = loop;
        this.clock = clock;
    }

    void start(final Executor lookups) {
        final var unused = loop.schedule(this::timeOut, limits.dialNs(), TimeUnit.NANOSECONDS);
        lookups.execute(this::lookUp);
    }

    private void lookUp() {
        Runnable next;
        try {
            final InetSocketAddress address =
                    new InetSocketAddress(InetAddress.getByName(server.host()), server.port());
            final RedisTls files = server.tls();
            final SslContext tls = files == null ? null : files.current();
            next = () -> connect(address, tls);
        } catch (final UnknownHostException e) {
            next = () -> fail(RedisFailure.DISCONNECTED, "unknown host");
        }
        try {
            loop.execute(next);
        } catch (final RejectedExecutionException e) {
            // The threads have stopped, and nobody waits for this dial.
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

    private void connect(final InetSocketAddress address, final @Nullable SslContext tls) {
        if (over) {
            return;
        }
        new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) TimeUnit.NANOSECONDS.toMillis(limits.dialNs()) + 1)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(final Channel channel) {
                        prepare(channel, tls);
                    }
                })
                .connect(address)
                .addListener(result -> {
                    if (result.isSuccess()) {
                        logIn();
                    } else {
                        fail(RedisFailure.DISCONNECTED, DialCauses.text(result.cause()));
                    }
                });
    }

    private void prepare(final Channel channel, final @Nullable SslContext tls) {
        if (tls != null) {
            final SslHandler handler = tls.newHandler(channel.alloc(), server.host(), server.port());
            handler.setHandshakeTimeoutMillis(0);
            channel.pipeline().addLast(handler);
        }
        connection = new RedisConnection(channel, clock, limits, this::ended);
    }

    private void logIn() {
        final RedisConnection made = connection;
        if (over || made == null) {
            return;
        }
        connected = true;
        final Login login = new Login(server, this::accept, this::refuse);
        made.send(login, login.encode(listener.questions()), clock.getAsLong() + limits.dialNs());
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
