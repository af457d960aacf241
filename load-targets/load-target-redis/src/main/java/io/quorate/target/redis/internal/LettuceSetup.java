package io.quorate.target.redis.internal;

import static io.netty.handler.flush.FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultEventLoopGroupProvider;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisTls;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What all uses of Lettuce share: its threads, TLS and logins. */
final class LettuceSetup {
    private static final Duration REDIAL = Duration.ofMillis(100);
    private static final long CLOSE_S = 5;

    private LettuceSetup() {}

    static ClientResources resources(final int connections) {
        // With one connection to each server, a second event loop would only wake the first.
        final int eventLoops = Math.min(connections, Runtime.getRuntime().availableProcessors());
        return ClientResources.builder()
                .reconnectDelay(Delay.constant(REDIAL))
                .eventLoopGroupProvider(new DefaultEventLoopGroupProvider(eventLoops))
                .nettyCustomizer(new NettyCustomizer() {
                    @Override
                    public void afterChannelInitialized(final Channel channel) {
                        // By default Lettuce flushes each command by itself, which costs it most of its throughput.
                        channel.pipeline()
                                .addFirst(new FlushConsolidationHandler(DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
                    }
                })
                .build();
    }

    /** For connections that ask about the topology. */
    static ClientOptions forQuestions(final @Nullable RedisTls tls, final Duration maxWait) {
        return ClientOptions.builder()
                .autoReconnect(false)
                .socketOptions(SocketOptions.builder().connectTimeout(maxWait).build())
                .sslOptions(sslOptions(tls))
                .build();
    }

    /** Asks one question on a connection of its own. Handshake and answer may each take so long. */
    static <T> CompletableFuture<T> ask(
            final RedisClient client,
            final RedisServer server,
            final Duration maxWait,
            final Function<RedisAsyncCommands<String, String>, RedisFuture<T>> question) {
        return client.connectAsync(StringCodec.UTF8, uri(server, maxWait))
                .toCompletableFuture()
                .thenCompose(connection -> question.apply(connection.async())
                        .toCompletableFuture()
                        .copy()
                        .orTimeout(maxWait.toNanos(), TimeUnit.NANOSECONDS)
                        .whenComplete((answer, thrown) -> close(connection)))
                .orTimeout(2 * maxWait.toNanos(), TimeUnit.NANOSECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // an event loop must not wait
    private static void close(final StatefulConnection<?, ?> connection) {
        connection.closeAsync();
    }

    static SslOptions sslOptions(final @Nullable RedisTls tls) {
        final SslOptions.Builder options = SslOptions.builder().jdkSslProvider();
        if (tls != null) {
            options.sslContext(tls::applyTo);
        }
        return options.build();
    }

    static RedisURI uri(final RedisServer server, final Duration timeout) {
        final RedisURI.Builder uri = RedisURI.Builder.redis(server.host(), server.port())
                .withSsl(server.tls() != null)
                .withDatabase(server.database())
                .withTimeout(timeout);
        if (server.password() != null || server.passwordFile() != null) {
            uri.withAuthentication(RedisCredentialsProvider.from(() -> credentials(server)));
        }
        return uri.build();
    }

    /** Lettuce asks for each login. */
    private static RedisCredentials credentials(final RedisServer server) {
        try {
            return RedisCredentials.just(
                    server.user(), server.withCurrentPassword().password());
        } catch (final IOException e) {
            throw new RedisException(e.getMessage(), e);
        }
    }

    static void shutDown(final AbstractRedisClient client, final ClientResources resources) {
        client.shutdown(0, CLOSE_S, TimeUnit.SECONDS);
        // Resources do not stop event loops that they were given.
        resources
                .eventLoopGroupProvider()
                .shutdown(0, CLOSE_S, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_S, TimeUnit.SECONDS);
        resources.shutdown(0, CLOSE_S, TimeUnit.SECONDS).awaitUninterruptibly(CLOSE_S, TimeUnit.SECONDS);
    }
}
