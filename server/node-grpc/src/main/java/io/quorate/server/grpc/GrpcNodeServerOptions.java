package io.quorate.server.grpc;

import io.quorate.node.internal.FileBudget;
import io.quorate.server.grpc.internal.server.ListenAddress;
import io.quorate.serving.internal.limits.ConnectionBudget;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.validation.internal.OptionChecks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options of a {@link GrpcNodeServer}. The node's member name is not one of them: see {@link io.quorate.node.NodeConfig#selfName()}.
 *
 * <p><b>Threads.</b> Immutable; the {@link Builder} is not thread-safe. <b>Units.</b> The builder takes durations, the getters return
 * nanoseconds; sizes are bytes. <b>Errors.</b> {@link Builder#build()} throws an {@link IllegalArgumentException} for a value out of range; it
 * names the value and the limit.
 */
public final class GrpcNodeServerOptions {
    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final int MAX_COUNT = 1 << 20;
    private static final int MAX_THREADS = 256;
    private static final int MIN_BYTES = 1 << 10;
    private static final long MIN_MESSAGE_BYTES = 4L << 20;

    private final ListenAddress listen;
    private final boolean allowNonLoopback;
    private final int maxConnections;
    private final int maxConnectionsPerClient;
    private final long maxMessageBytesInFlight;
    private final int maxConcurrentCallsPerConnection;
    private final int maxRequestsPerClient;
    private final int maxRstFramesPerWindow;
    private final long rstWindowNs;
    private final int maxInboundMetadataBytes;
    private final long handshakeTimeoutNs;
    private final long permitKeepAliveTimeNs;
    private final long keepAliveTimeNs;
    private final long keepAliveTimeoutNs;
    private final long maxConnectionIdleNs;
    private final long stopTimeoutNs;
    private final int eventLoopThreads;
    private final IdleStrategy idleStrategy;
    private final @Nullable GrpcTls tls;
    private final @Nullable Path access;

    private GrpcNodeServerOptions(final Builder builder) {
        this.tls = builder.tls;
        if (tls != null && tls.certificate() == null) {
            throw new IllegalArgumentException("a node needs a certificate and a key for TLS");
        }
        this.access = builder.access;
        if (access != null && tls == null) {
            throw new IllegalArgumentException(
                    "access=" + access + " needs TLS: without it, the node cannot know who its clients are");
        }
        this.listen = ListenAddress.parse(builder.listen);
        this.allowNonLoopback = builder.allowNonLoopback;
        this.maxConnections = OptionChecks.range("maxConnections", builder.maxConnections, 1, MAX_COUNT);
        this.maxConnectionsPerClient =
                OptionChecks.range("maxConnectionsPerClient", builder.maxConnectionsPerClient, 1, MAX_COUNT);
        this.maxMessageBytesInFlight = builder.maxMessageBytesInFlight;
        if (maxMessageBytesInFlight < MIN_MESSAGE_BYTES) {
            throw new IllegalArgumentException("maxMessageBytesInFlight=" + maxMessageBytesInFlight
                    + " must be at least " + MIN_MESSAGE_BYTES + ": one large message must fit");
        }
        this.maxConcurrentCallsPerConnection = OptionChecks.range(
                "maxConcurrentCallsPerConnection", builder.maxConcurrentCallsPerConnection, 1, MAX_COUNT);
        this.maxRequestsPerClient =
                OptionChecks.range("maxRequestsPerClient", builder.maxRequestsPerClient, 1, MAX_COUNT);
        this.maxRstFramesPerWindow =
                OptionChecks.range("maxRstFramesPerWindow", builder.maxRstFramesPerWindow, 1, MAX_COUNT);
        this.rstWindowNs = OptionChecks.durationNs("rstWindow", builder.rstWindow, Duration.ofSeconds(1));
        this.maxInboundMetadataBytes =
                OptionChecks.range("maxInboundMetadataBytes", builder.maxInboundMetadataBytes, MIN_BYTES, MAX_COUNT);
        this.handshakeTimeoutNs = OptionChecks.durationNs("handshakeTimeout", builder.handshakeTimeout, SHORTEST);
        this.permitKeepAliveTimeNs =
                OptionChecks.durationNs("permitKeepAliveTime", builder.permitKeepAliveTime, SHORTEST);
        this.keepAliveTimeNs = OptionChecks.durationNs("keepAliveTime", builder.keepAliveTime, Duration.ofSeconds(1));
        this.keepAliveTimeoutNs = OptionChecks.durationNs("keepAliveTimeout", builder.keepAliveTimeout, SHORTEST);
        this.maxConnectionIdleNs = OptionChecks.durationNs("maxConnectionIdle", builder.maxConnectionIdle, SHORTEST);
        this.stopTimeoutNs = OptionChecks.durationNs("stopTimeout", builder.stopTimeout, SHORTEST);
        this.eventLoopThreads = OptionChecks.range("eventLoopThreads", builder.eventLoopThreads, 1, MAX_THREADS);
        this.idleStrategy = builder.idleStrategy;
    }

    /**
     * Creates a builder with all defaults.
     *
     * @return a new builder
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the address to listen on; default {@code 127.0.0.1:0}, where port 0 picks a free port} */
    public String listen() {
        return listen.toString();
    }

    /**
     * Whether the server may listen on addresses that other machines can reach. Nothing is encrypted or authenticated.
     *
     * @return default false
     */
    public boolean allowNonLoopback() {
        return allowNonLoopback;
    }

    /**
     * Whether other machines can reach the address to listen on. Blocks while it looks up the host.
     *
     * @return false if all addresses of the host are loopback addresses
     * @throws IOException if the host is unknown
     * @since 0.10.0
     */
    public boolean listensBeyondLoopback() throws IOException {
        return listen.isBeyondLoopback();
    }

    /**
     * The limit of open connections. A further one takes the place of an optional connection of a direct client, or is
     * closed at once.
     *
     * @return count, default 8,192; on Linux at most half the limit of open files. A server takes fewer if its store
     *     would otherwise lack file descriptors
     */
    public int maxConnections() {
        return maxConnections;
    }

    /**
     * The limit of open connections from one address, or one IPv6 network of 64 bits, and of those with one principal's certificate. Further ones
     * are treated as beyond {@link #maxConnections()}.
     *
     * @return count, default 4,096: half the default of {@link #maxConnections()}
     */
    public int maxConnectionsPerClient() {
        return maxConnectionsPerClient;
    }

    /**
     * Limits the memory of single calls' messages that are arriving, or that clients have not read yet. Beyond it, calls are refused as overloaded.
     * One client gets half of it, and as much for requests on streams; see {@link #maxRequestsPerClient()}.
     *
     * @return bytes, default a quarter of the largest heap, and at least 64 MiB
     */
    public long maxMessageBytesInFlight() {
        return maxMessageBytesInFlight;
    }

    /** {@return the limit of concurrent calls per connection, default 1,024; clients hold back further ones} */
    public int maxConcurrentCallsPerConnection() {
        return maxConcurrentCallsPerConnection;
    }

    /**
     * The limit of calls, and as many requests on streams, that one client has under way over all its connections. Further ones are refused as
     * overloaded.
     * A client is a principal of {@link #access()}, or an address if there is no such file.
     *
     * @return count, default 16,384
     */
    public int maxRequestsPerClient() {
        return maxRequestsPerClient;
    }

    /**
     * How many calls a connection may reset within {@link #rstWindowNs()}. Beyond that it is closed.
     *
     * @return count, default 50,000: more than twice what a client causes if 1,024 concurrent calls time out every 500 ms
     */
    public int maxRstFramesPerWindow() {
        return maxRstFramesPerWindow;
    }

    /** {@return the time window of {@link #maxRstFramesPerWindow()}, in nanoseconds; default 10 s} */
    public long rstWindowNs() {
        return rstWindowNs;
    }

    /** {@return the largest header block of one call, in bytes; default 8 KiB} */
    public int maxInboundMetadataBytes() {
        return maxInboundMetadataBytes;
    }

    /**
     * {@return how long a new connection may take to start HTTP/2 or the direct transport's handshake, in nanoseconds;
     * default 10 s}
     */
    public long handshakeTimeoutNs() {
        return handshakeTimeoutNs;
    }

    /** {@return the shortest interval of a client's keepalive pings, in nanoseconds; default 10 s} */
    public long permitKeepAliveTimeNs() {
        return permitKeepAliveTimeNs;
    }

    /** {@return how long a connection may be silent before the server sends a keepalive ping, in nanoseconds; default 30 s} */
    public long keepAliveTimeNs() {
        return keepAliveTimeNs;
    }

    /** {@return how long a keepalive ping may go unanswered before the server closes the connection, in nanoseconds; default 10 s} */
    public long keepAliveTimeoutNs() {
        return keepAliveTimeoutNs;
    }

    /**
     * How long a connection may have no calls before the server closes it. Clients dial again when they need to.
     *
     * @return nanoseconds, default 15 min
     */
    public long maxConnectionIdleNs() {
        return maxConnectionIdleNs;
    }

    /** {@return how long {@link GrpcNodeServer#close()} waits for running calls, in nanoseconds; default 5 s} */
    public long stopTimeoutNs() {
        return stopTimeoutNs;
    }

    /** {@return the number of threads that run the requests of all connections; default the number of processors, 1 to 8} */
    public int eventLoopThreads() {
        return eventLoopThreads;
    }

    /** {@return what the event loops do without work; default {@link IdleStrategy#SLEEP}} */
    public IdleStrategy idleStrategy() {
        return idleStrategy;
    }

    ListenAddress listenAddress() {
        return listen;
    }

    /** {@return the files that encrypt connections; null, the default, for plaintext} */
    public @Nullable GrpcTls tls() {
        return tls;
    }

    /**
     * The file that says who may do what. Each line has a principal, a role ({@code read}, {@code write} or {@code admin}), and optionally
     * {@code prefix=} with the start of its keys and {@code token=} with the SHA-256 of its token. Whoever is not in it may do nothing.
     *
     * @return the file; null, the default, if everybody who can connect may do everything
     */
    public @Nullable Path access() {
        return access;
    }

    /** Builds {@link GrpcNodeServerOptions}. */
    public static final class Builder {
        private @Nullable GrpcTls tls;
        private @Nullable Path access;
        private String listen = "127.0.0.1:0";
        private boolean allowNonLoopback;
        private int maxConnections = ConnectionBudget.defaultMax(FileBudget.ofThisProcess());
        private int maxConnectionsPerClient = maxConnections / 2;
        private long maxMessageBytesInFlight =
                Math.max(64L << 20, Runtime.getRuntime().maxMemory() / 4);
        private int maxConcurrentCallsPerConnection = 1_024;
        private int maxRequestsPerClient = 16_384;
        private int maxRstFramesPerWindow = 50_000;
        private Duration rstWindow = Duration.ofSeconds(10);
        private int maxInboundMetadataBytes = 8 << 10;
        private Duration handshakeTimeout = Duration.ofSeconds(10);
        private Duration permitKeepAliveTime = Duration.ofSeconds(10);
        private Duration keepAliveTime = Duration.ofSeconds(30);
        private Duration keepAliveTimeout = Duration.ofSeconds(10);
        private Duration maxConnectionIdle = Duration.ofMinutes(15);
        private Duration stopTimeout = Duration.ofSeconds(5);
        private int eventLoopThreads =
                Math.max(1, Math.min(8, Runtime.getRuntime().availableProcessors()));
        private IdleStrategy idleStrategy = IdleStrategy.SLEEP;

        private Builder() {}

        /**
         * Sets {@link GrpcNodeServerOptions#tls()}.
         *
         * @param value files for TLS
         * @return this
         */
        public Builder tls(final GrpcTls value) {
            tls = Objects.requireNonNull(value, "tls");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#access()}. Needs {@link #tls}.
         *
         * @param value the file; changes hold within a second
         * @return this
         */
        public Builder access(final Path value) {
            access = Objects.requireNonNull(value, "access");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#listen()}.
         *
         * @param hostPort {@code host:port}, or {@code [address]:port} for IPv6; port 0 picks a free port
         * @return this
         */
        public Builder listen(final String hostPort) {
            listen = Objects.requireNonNull(hostPort, "listen");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#allowNonLoopback()}.
         *
         * @param value true if you accept that anyone who can reach the port can read and write everything
         * @return this
         */
        public Builder allowNonLoopback(final boolean value) {
            allowNonLoopback = value;
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#maxConnections()}.
         *
         * @param value 1 or more
         * @return this
         */
        public Builder maxConnections(final int value) {
            maxConnections = value;
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#maxConnectionsPerClient()}.
         *
         * @param value 1 or more
         * @return this
         */
        public Builder maxConnectionsPerClient(final int value) {
            maxConnectionsPerClient = value;
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#maxMessageBytesInFlight()}.
         *
         * @param value 4 MiB or more
         * @return this
         */
        public Builder maxMessageBytesInFlight(final long value) {
            maxMessageBytesInFlight = value;
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#maxConcurrentCallsPerConnection()}.
         *
         * @param value 1 or more
         * @return this
         */
        public Builder maxConcurrentCallsPerConnection(final int value) {
            maxConcurrentCallsPerConnection = value;
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#maxRequestsPerClient()}.
         *
         * @param value 1 or more
         * @return this
         */
        public Builder maxRequestsPerClient(final int value) {
            maxRequestsPerClient = value;
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#maxRstFramesPerWindow()} and {@link GrpcNodeServerOptions#rstWindowNs()}.
         *
         * @param value 1 or more
         * @param window whole seconds, at least one
         * @return this
         */
        public Builder maxRstFramesPerWindow(final int value, final Duration window) {
            maxRstFramesPerWindow = value;
            rstWindow = Objects.requireNonNull(window, "rstWindow");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#maxInboundMetadataBytes()}.
         *
         * @param value 1 KiB or more
         * @return this
         */
        public Builder maxInboundMetadataBytes(final int value) {
            maxInboundMetadataBytes = value;
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#handshakeTimeoutNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder handshakeTimeout(final Duration value) {
            handshakeTimeout = Objects.requireNonNull(value, "handshakeTimeout");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#permitKeepAliveTimeNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder permitKeepAliveTime(final Duration value) {
            permitKeepAliveTime = Objects.requireNonNull(value, "permitKeepAliveTime");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#keepAliveTimeNs()} and {@link GrpcNodeServerOptions#keepAliveTimeoutNs()}.
         *
         * @param time silence before a ping, 1 s or more
         * @param timeout how long a ping may go unanswered
         * @return this
         */
        public Builder keepAlive(final Duration time, final Duration timeout) {
            keepAliveTime = Objects.requireNonNull(time, "keepAliveTime");
            keepAliveTimeout = Objects.requireNonNull(timeout, "keepAliveTimeout");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#maxConnectionIdleNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder maxConnectionIdle(final Duration value) {
            maxConnectionIdle = Objects.requireNonNull(value, "maxConnectionIdle");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#stopTimeoutNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder stopTimeout(final Duration value) {
            stopTimeout = Objects.requireNonNull(value, "stopTimeout");
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#eventLoopThreads()}.
         *
         * @param value 1 to 256
         * @return this
         */
        public Builder eventLoopThreads(final int value) {
            eventLoopThreads = value;
            return this;
        }

        /**
         * Sets {@link GrpcNodeServerOptions#idleStrategy()}.
         *
         * @param value sleep, poll or spin; give each loop that does not sleep a processor of its own
         * @return this
         */
        public Builder idleStrategy(final IdleStrategy value) {
            idleStrategy = Objects.requireNonNull(value, "idleStrategy");
            return this;
        }

        /**
         * Checks and creates the options.
         *
         * @return the options
         * @throws IllegalArgumentException if a value is malformed or out of range
         */
        public GrpcNodeServerOptions build() {
            return new GrpcNodeServerOptions(this);
        }
    }
}
