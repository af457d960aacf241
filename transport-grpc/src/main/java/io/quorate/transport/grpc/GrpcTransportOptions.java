package io.quorate.transport.grpc;

import io.quorate.validation.internal.OptionChecks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options of a {@link GrpcTransport}.
 *
 * <p><b>Threads.</b> Immutable; the {@link Builder} is not thread-safe. <b>Units.</b> The builder takes durations, the getters return
 * nanoseconds; sizes are bytes. <b>Errors.</b> {@link Builder#build()} throws an {@link IllegalArgumentException} for values that are out of
 * range or contradict each other; it names them and the limit.
 */
public final class GrpcTransportOptions {
    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration MIN_KEEP_ALIVE = Duration.ofSeconds(10);
    private static final int MAX_IN_FLIGHT = 1 << 16;
    private static final int MIN_MESSAGE_BYTES = 1 << 10;
    private static final int MIN_WINDOW_BYTES = 1 << 16;
    private static final int MAX_THREADS = 256;

    private final long dialTimeoutNs;
    private final long keepAliveTimeNs;
    private final long keepAliveTimeoutNs;
    private final long closeTimeoutNs;
    private final int maxInFlightPerNode;
    private final int maxValueBytesInFlightPerNode;
    private final int maxInboundMessageBytes;
    private final int maxOutboundMessageBytes;
    private final int flowControlWindowBytes;
    private final int eventLoopThreads;
    private final LegacyServers legacyServers;
    private final GrpcWire wire;
    private final @Nullable GrpcTls tls;
    private final @Nullable Path tokenFile;
    private final long maxConnectionAgeNs;

    /** All options at their defaults. */
    public static final GrpcTransportOptions DEFAULT = builder().build();

    private GrpcTransportOptions(final Builder builder) {
        this.tls = builder.tls;
        this.tokenFile = builder.tokenFile;
        if (tokenFile != null && tls == null) {
            throw new IllegalArgumentException("token file=" + tokenFile
                    + " needs TLS: without it, anyone on the network path could read the" + " token");
        }
        this.maxConnectionAgeNs =
                OptionChecks.durationNs("maxConnectionAge", builder.maxConnectionAge, Duration.ofMillis(100));
        this.dialTimeoutNs = OptionChecks.durationNs("dialTimeout", builder.dialTimeout, SHORTEST);
        this.keepAliveTimeNs = OptionChecks.durationNs("keepAliveTime", builder.keepAliveTime, MIN_KEEP_ALIVE);
        this.keepAliveTimeoutNs = OptionChecks.durationNs("keepAliveTimeout", builder.keepAliveTimeout, SHORTEST);
        this.closeTimeoutNs = OptionChecks.durationNs("closeTimeout", builder.closeTimeout, SHORTEST);
        this.maxInFlightPerNode =
                OptionChecks.range("maxInFlightPerNode", builder.maxInFlightPerNode, 1, MAX_IN_FLIGHT);
        this.maxValueBytesInFlightPerNode = OptionChecks.range(
                "maxValueBytesInFlightPerNode", builder.maxValueBytesInFlightPerNode, 1, Integer.MAX_VALUE);
        this.maxInboundMessageBytes = OptionChecks.range(
                "maxInboundMessageBytes", builder.maxInboundMessageBytes, MIN_MESSAGE_BYTES, Integer.MAX_VALUE);
        this.maxOutboundMessageBytes = OptionChecks.range(
                "maxOutboundMessageBytes", builder.maxOutboundMessageBytes, MIN_MESSAGE_BYTES, Integer.MAX_VALUE);
        this.flowControlWindowBytes = OptionChecks.range(
                "flowControlWindowBytes", builder.flowControlWindowBytes, MIN_WINDOW_BYTES, Integer.MAX_VALUE);
        this.eventLoopThreads = OptionChecks.range("eventLoopThreads", builder.eventLoopThreads, 1, MAX_THREADS);
        this.legacyServers = builder.legacyServers;
        this.wire = builder.wire;
        if (keepAliveTimeoutNs > keepAliveTimeNs) {
            throw new IllegalArgumentException("keepAliveTimeout=" + builder.keepAliveTimeout + " > keepAliveTime="
                    + builder.keepAliveTime + ": a ping must be answered before the next one is due");
        }
    }

    /**
     * Creates a builder with all defaults.
     *
     * @return a new builder
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the longest that one dial may take, including name resolution, connection and handshake, in nanoseconds; default 5 s} */
    public long dialTimeoutNs() {
        return dialTimeoutNs;
    }

    /** {@return how long a connection may be silent before the transport sends a keepalive ping, in nanoseconds; default 20 s} */
    public long keepAliveTimeNs() {
        return keepAliveTimeNs;
    }

    /** {@return how long a keepalive ping may go unanswered before the connection counts as broken, in nanoseconds; default 5 s} */
    public long keepAliveTimeoutNs() {
        return keepAliveTimeoutNs;
    }

    /** {@return the longest that {@link GrpcTransport#close()} waits for its threads, in nanoseconds; default 5 s} */
    public long closeTimeoutNs() {
        return closeTimeoutNs;
    }

    /**
     * The number of requests that one connection accepts at a time. Further sends return
     * {@link io.quorate.transport.ReplicaConnection#BACK_PRESSURED}. Requests wait on the client side until the node
     * has capacity. The default is higher than the client's default limit of operations in flight, so that the client's
     * limit applies first.
     *
     * @return count, default 16,384
     */
    public int maxInFlightPerNode() {
        return maxInFlightPerNode;
    }

    /**
     * Limits the memory that a slow node costs: the value bytes of puts on one connection that wait for capacity at the
     * node, or travel as unary calls. Puts do so if they are too large for a stream frame, or if there is no stream.
     * Beyond the limit, a put returns {@link io.quorate.transport.ReplicaConnection#BACK_PRESSURED}, unless it is the
     * only one.
     *
     * @return bytes, default 64 MiB
     */
    public int maxValueBytesInFlightPerNode() {
        return maxValueBytesInFlightPerNode;
    }

    /** {@return the largest response that the transport accepts, in bytes; default 4 MiB} */
    public int maxInboundMessageBytes() {
        return maxInboundMessageBytes;
    }

    /** {@return the largest request that the transport sends, in bytes; default 4 MiB} */
    public int maxOutboundMessageBytes() {
        return maxOutboundMessageBytes;
    }

    /** {@return the HTTP/2 flow-control window for responses, per request and per connection, in bytes; default 1 MiB} */
    public int flowControlWindowBytes() {
        return flowControlWindowBytes;
    }

    /**
     * The number of event loop threads, shared by all connections. Callbacks run on them.
     *
     * @return count, default half the processors, 1 to 4
     */
    public int eventLoopThreads() {
        return eventLoopThreads;
    }

    /** {@return whether requests to Quorate nodes use a stream or unary calls; default {@link GrpcWire#STREAM}} */
    public GrpcWire wire() {
        return wire;
    }

    /** {@return how the transport treats servers that are not Quorate nodes; default {@link LegacyServers#PROBE}} */
    public LegacyServers legacyServers() {
        return legacyServers;
    }

    /** {@return the files that encrypt connections; null, the default, for plaintext} */
    public @Nullable GrpcTls tls() {
        return tls;
    }

    /** {@return the file with the token that says who this client is; null, the default, if its certificate does or nobody asks} */
    public @Nullable Path tokenFile() {
        return tokenFile;
    }

    /**
     * How long an encrypted connection is used. Then the transport opens a new one, moves to it, and lets requests on the old one end. It does the
     * same when the files of certificates or token have changed, because a node checks credentials only when a connection or stream is opened.
     *
     * @return nanoseconds, default 25 min; nodes close such connections after 27 min or more
     */
    public long maxConnectionAgeNs() {
        return maxConnectionAgeNs;
    }

    /** Builds {@link GrpcTransportOptions}. {@link #build()} checks all options together. */
    public static final class Builder {
        private @Nullable GrpcTls tls;
        private @Nullable Path tokenFile;
        private Duration maxConnectionAge = Duration.ofMinutes(25);
        private Duration dialTimeout = Duration.ofSeconds(5);
        private Duration keepAliveTime = Duration.ofSeconds(20);
        private Duration keepAliveTimeout = Duration.ofSeconds(5);
        private Duration closeTimeout = Duration.ofSeconds(5);
        private int maxInFlightPerNode = 16_384;
        private int maxValueBytesInFlightPerNode = 64 << 20;
        private int maxInboundMessageBytes = 4 << 20;
        private int maxOutboundMessageBytes = 4 << 20;
        private int flowControlWindowBytes = 1 << 20;
        private int eventLoopThreads =
                Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));
        private LegacyServers legacyServers = LegacyServers.PROBE;
        private GrpcWire wire = GrpcWire.STREAM;

        private Builder() {}

        /**
         * Sets {@link GrpcTransportOptions#tls()}.
         *
         * @param value files for TLS
         * @return this
         */
        public Builder tls(final GrpcTls value) {
            tls = Objects.requireNonNull(value, "tls");
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#tokenFile()}. Needs {@link #tls}.
         *
         * @param value file with nothing but the token
         * @return this
         */
        public Builder tokenFile(final Path value) {
            tokenFile = Objects.requireNonNull(value, "tokenFile");
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#maxConnectionAgeNs()}.
         *
         * @param value 100 ms up to a day
         * @return this
         */
        public Builder maxConnectionAge(final Duration value) {
            maxConnectionAge = Objects.requireNonNull(value, "maxConnectionAge");
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#dialTimeoutNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder dialTimeout(final Duration value) {
            dialTimeout = Objects.requireNonNull(value, "dialTimeout");
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#keepAliveTimeNs()}. Older servers get pings only while a call is waiting, because they close
         * connections that ping more often than every five minutes.
         *
         * @param value 10 s up to a day; nodes close connections that ping more often
         * @return this
         */
        public Builder keepAliveTime(final Duration value) {
            keepAliveTime = Objects.requireNonNull(value, "keepAliveTime");
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#keepAliveTimeoutNs()}.
         *
         * @param value 1 ms up to the keepalive time
         * @return this
         */
        public Builder keepAliveTimeout(final Duration value) {
            keepAliveTimeout = Objects.requireNonNull(value, "keepAliveTimeout");
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#closeTimeoutNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder closeTimeout(final Duration value) {
            closeTimeout = Objects.requireNonNull(value, "closeTimeout");
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#maxInFlightPerNode()}. Each connection allocates about 20 bytes per request of this limit.
         *
         * @param value 1 to 65,536
         * @return this
         */
        public Builder maxInFlightPerNode(final int value) {
            maxInFlightPerNode = value;
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#maxValueBytesInFlightPerNode()}.
         *
         * @param value 1 or more
         * @return this
         */
        public Builder maxValueBytesInFlightPerNode(final int value) {
            maxValueBytesInFlightPerNode = value;
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#maxInboundMessageBytes()}.
         *
         * @param value 1 KiB or more
         * @return this
         */
        public Builder maxInboundMessageBytes(final int value) {
            maxInboundMessageBytes = value;
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#maxOutboundMessageBytes()}. Older servers accept at most 4 MiB.
         *
         * @param value 1 KiB or more
         * @return this
         */
        public Builder maxOutboundMessageBytes(final int value) {
            maxOutboundMessageBytes = value;
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#flowControlWindowBytes()}.
         *
         * @param value 64 KiB or more
         * @return this
         */
        public Builder flowControlWindowBytes(final int value) {
            flowControlWindowBytes = value;
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#eventLoopThreads()}.
         *
         * @param value 1 to 256
         * @return this
         */
        public Builder eventLoopThreads(final int value) {
            eventLoopThreads = value;
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#wire()}.
         *
         * @param value stream or unary calls
         * @return this
         */
        public Builder wire(final GrpcWire value) {
            wire = Objects.requireNonNull(value, "wire");
            return this;
        }

        /**
         * Sets {@link GrpcTransportOptions#legacyServers()}.
         *
         * @param value how to treat them
         * @return this
         */
        public Builder legacyServers(final LegacyServers value) {
            legacyServers = Objects.requireNonNull(value, "legacyServers");
            return this;
        }

        /**
         * Checks and creates the options.
         *
         * @return the options
         * @throws IllegalArgumentException if a value is out of range, or two contradict each other
         */
        public GrpcTransportOptions build() {
            return new GrpcTransportOptions(this);
        }
    }
}
