package io.quorate.target.cassandra.internal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeStateListenerBase;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import com.datastax.oss.driver.internal.core.loadbalancing.DcInferringLoadBalancingPolicy;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sets the driver up so that it sends each operation once, at once, and reports how it ended. */
final class Sessions {

    private static final int DEFAULT_PORT = 9042;
    private static final int MIN_STREAMS = 1_024;
    private static final int MAX_STREAMS = 32_768;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** The driver's own 100 ms would let operations end that much after their deadline. */
    private static final Duration TICK = Duration.ofMillis(5);

    private Sessions() {}

    /** Finds wrong settings before anything connects. */
    static void check(final TargetConfig config) {
        config.servers().forEach(Sessions::address);
        final TargetConfig.Tls tls = config.tls();
        if (tls != null) {
            if ((tls.certificate() == null) != (tls.key() == null)) {
                throw new IllegalArgumentException(
                        "a client certificate needs its private key, and the other way round");
            }
            checkReadable(tls.ca());
            checkReadable(tls.certificate());
            checkReadable(tls.key());
        }
    }

    static CqlSession open(final TargetConfig config) {
        final CqlSessionBuilder builder = CqlSession.builder()
                .withClassLoader(Sessions.class.getClassLoader())
                .withConfigLoader(options(config))
                .withNodeStateListener(new Nodes(config.events()));
        config.servers().forEach(server -> builder.addContactPoint(address(server)));
        final String dc = config.text(CassandraTargetProvider.DC);
        if (!dc.isEmpty()) {
            builder.withLocalDatacenter(dc);
        }
        if (config.user() != null) {
            builder.withAuthCredentials(config.user(), Objects.requireNonNullElse(config.password(), ""));
        }
        if (config.tls() != null) {
            builder.withSslEngineFactory(new ProgrammaticSslEngineFactory(sslContext(config.tls()), null, true));
        }
        return builder.build();
    }

    private static DriverConfigLoader options(final TargetConfig config) {
        final Duration connect = config.connectTimeout();
        final ProgrammaticDriverConfigLoaderBuilder options = DriverConfigLoader.programmaticBuilder(
                        Sessions.class.getClassLoader())
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, config.timeout())
                .withClass(DefaultDriverOption.RETRY_POLICY_CLASS, NoRetries.class)
                .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, connect)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, connect)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, connect)
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, connect)
                .withInt(
                        DefaultDriverOption.CONNECTION_MAX_REQUESTS,
                        Math.max(MIN_STREAMS, Math.min(MAX_STREAMS, 2 * config.maxInFlight())))
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, FIRST_PAUSE)
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, LONGEST_PAUSE)
                .withDuration(DefaultDriverOption.NETTY_TIMER_TICK_DURATION, TICK)
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .withBoolean(DefaultDriverOption.NETTY_DAEMON, true)
                .withBoolean(DefaultDriverOption.TIMESTAMP_GENERATOR_FORCE_JAVA_CLOCK, true);
        if (config.text(CassandraTargetProvider.DC).isEmpty()) {
            options.withClass(DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS, DcInferringLoadBalancingPolicy.class);
        }
        return options.build();
    }

    private static InetSocketAddress address(final String server) {
        final int colon = server.lastIndexOf(':');
        final boolean hasPort = colon > server.lastIndexOf(']') && colon >= 0;
        final String host = hasPort ? server.substring(0, colon) : server;
        try {
            return new InetSocketAddress(
                    host.replaceAll("[\\[\\]]", ""),
                    hasPort ? Integer.parseInt(server.substring(colon + 1)) : DEFAULT_PORT);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(server + " is not host:port", e);
        }
    }

    private static SSLContext sslContext(final TargetConfig.Tls tls) {
        final SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
        final Path ca = tls.ca();
        if (ca != null) {
            builder.trustManager(ca.toFile());
        }
        final Path certificate = tls.certificate();
        final Path key = tls.key();
        if (certificate != null && key != null) {
            builder.keyManager(certificate.toFile(), key.toFile());
        }
        try {
            return ((JdkSslContext) builder.build()).context();
        } catch (final SSLException e) {
            throw new IllegalArgumentException("the certificates cannot be used: " + e.getMessage(), e);
        }
    }

    private static void checkReadable(final @Nullable Path file) {
        if (file != null && !Files.isReadable(file)) {
            throw new IllegalArgumentException("cannot read " + file + ": give a PEM file that this user may read");
        }
    }

    /** Passes on what the driver notices of nodes. */
    @SuppressWarnings("try") // its close(), which does nothing, is declared to throw anything
    private static final class Nodes extends NodeStateListenerBase {
        private final TargetEvents events;

        Nodes(final TargetEvents events) {
            this.events = events;
        }

        @Override
        public void onUp(final Node node) {
            events.event("connected", node.getEndPoint().toString(), null);
        }

        @Override
        public void onDown(final Node node) {
            events.event("disconnected", node.getEndPoint().toString(), null);
        }
    }
}
