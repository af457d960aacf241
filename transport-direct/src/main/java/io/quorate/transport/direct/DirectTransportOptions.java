package io.quorate.transport.direct;

import io.quorate.transport.IdleStrategy;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.validation.internal.OptionChecks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options of a {@link DirectTransport}.
 *
 * <p><b>Threads.</b> Immutable; the {@link Builder} is not thread-safe. <b>Units.</b> The builder takes durations, the
 * getters return nanoseconds; sizes are bytes. <b>Errors.</b> {@link Builder#build()} throws an
 * {@link IllegalArgumentException} that names the value and its limit.
 */
public final class DirectTransportOptions {

    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration SHORTEST_PERIOD = Duration.ofMillis(100);
    private static final int MAX_IN_FLIGHT = 1 << 16;
    private static final int MAX_MESSAGE_BYTES = 1 << 30;
    private static final int MAX_THREADS = 256;

    /** All options at their defaults. */
    public static final DirectTransportOptions DEFAULT = builder().build();

    private final long dialTimeoutNs;
    private final long keepAliveTimeNs;
    private final long keepAliveTimeoutNs;
    private final long closeTimeoutNs;
    private final long maxConnectionAgeNs;
    private final int maxInFlightPerNode;
    private final int maxValueBytesInFlightPerNode;
    private final int maxMessageBytes;
    private final int eventLoopThreads;
    private final IdleStrategy idleStrategy;
    private final @Nullable DirectTls tls;
    private final @Nullable Path tokenFile;

    private DirectTransportOptions(final Builder builder) {
        this.dialTimeoutNs = OptionChecks.durationNs("dialTimeout", builder.dialTimeout, SHORTEST);
        this.keepAliveTimeNs = OptionChecks.durationNs("keepAliveTime", builder.keepAliveTime, SHORTEST_PERIOD);
        this.keepAliveTimeoutNs = OptionChecks.durationNs("keepAliveTimeout", builder.keepAliveTimeout, SHORTEST);
        this.closeTimeoutNs = OptionChecks.durationNs("closeTimeout", builder.closeTimeout, SHORTEST);
        this.maxConnectionAgeNs =
                OptionChecks.durationNs("maxConnectionAge", builder.maxConnectionAge, SHORTEST_PERIOD);
        this.maxInFlightPerNode =
                OptionChecks.range("maxInFlightPerNode", builder.maxInFlightPerNode, 1, MAX_IN_FLIGHT);
        this.maxValueBytesInFlightPerNode = OptionChecks.range(
                "maxValueBytesInFlightPerNode", builder.maxValueBytesInFlightPerNode, 1, Integer.MAX_VALUE);
        this.maxMessageBytes = OptionChecks.range(
                "maxMessageBytes", builder.maxMessageBytes, FrameFormat.MAX_FRAME_BYTES, MAX_MESSAGE_BYTES);
        this.eventLoopThreads = OptionChecks.range("eventLoopThreads", builder.eventLoopThreads, 1, MAX_THREADS);
        this.idleStrategy = builder.idleStrategy;
        this.tls = builder.tls;
        this.tokenFile = builder.tokenFile;
        if (tokenFile != null && tls == null) {
            throw new IllegalArgumentException("token file=" + tokenFile
                    + " needs TLS: without it, anyone on the network path could read the token");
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

    /** {@return the timeout of one dial, with name resolution, TLS and handshake, in nanoseconds; default 5 s} */
    public long dialTimeoutNs() {
        return dialTimeoutNs;
    }

    /** {@return how long a node may be silent before it is pinged, in nanoseconds; default 20 s} */
    public long keepAliveTimeNs() {
        return keepAliveTimeNs;
    }

    /** {@return how long a ping may go unanswered before the connection counts as broken, in nanoseconds; default 5 s} */
    public long keepAliveTimeoutNs() {
        return keepAliveTimeoutNs;
    }

    /** {@return the longest that {@link DirectTransport#close()} waits for its threads, in nanoseconds; default 5 s} */
    public long closeTimeoutNs() {
        return closeTimeoutNs;
    }

    /** {@return how long an encrypted connection is used before a new one replaces it, in nanoseconds; default 25 min} */
    public long maxConnectionAgeNs() {
        return maxConnectionAgeNs;
    }

    /** {@return how many requests one connection accepts at a time; default 16,384. Further operations wait} */
    public int maxInFlightPerNode() {
        return maxInFlightPerNode;
    }

    /**
     * How many bytes of requests may wait for one slow node, over all loops. All nodes together get twice as much, and
     * silent ones no more once a quarter of it is used. Further operations wait.
     *
     * @return bytes, default 64 MiB
     */
    public int maxValueBytesInFlightPerNode() {
        return maxValueBytesInFlightPerNode;
    }

    /** {@return the largest request or answer, in bytes; default 4 MiB} */
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    /** {@return the number of event loops, on which callbacks run; default half the processors, 1 to 4} */
    public int eventLoopThreads() {
        return eventLoopThreads;
    }

    /** {@return what the event loops do without work; default {@link IdleStrategy#SLEEP}} */
    public IdleStrategy idleStrategy() {
        return idleStrategy;
    }

    /** {@return the files that encrypt connections; null, the default, for plaintext} */
    public @Nullable DirectTls tls() {
        return tls;
    }

    /** {@return the file with the token that says who this client is; null, the default, for none} */
    public @Nullable Path tokenFile() {
        return tokenFile;
    }

    /** Builds {@link DirectTransportOptions}. */
    public static final class Builder {

        private Duration dialTimeout = Duration.ofSeconds(5);
        private Duration keepAliveTime = Duration.ofSeconds(20);
        private Duration keepAliveTimeout = Duration.ofSeconds(5);
        private Duration closeTimeout = Duration.ofSeconds(5);
        private Duration maxConnectionAge = Duration.ofMinutes(25);
        private int maxInFlightPerNode = 16_384;
        private int maxValueBytesInFlightPerNode = 64 << 20;
        private int maxMessageBytes = 4 << 20;
        private int eventLoopThreads =
                Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));
        private IdleStrategy idleStrategy = IdleStrategy.SLEEP;
        private @Nullable DirectTls tls;
        private @Nullable Path tokenFile;

        private Builder() {}

        /**
         * Sets {@link DirectTransportOptions#dialTimeoutNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder dialTimeout(final Duration value) {
            dialTimeout = Objects.requireNonNull(value, "dialTimeout");
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#keepAliveTimeNs()}.
         *
         * @param value 100 ms up to a day
         * @return this
         */
        public Builder keepAliveTime(final Duration value) {
            keepAliveTime = Objects.requireNonNull(value, "keepAliveTime");
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#keepAliveTimeoutNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder keepAliveTimeout(final Duration value) {
            keepAliveTimeout = Objects.requireNonNull(value, "keepAliveTimeout");
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#closeTimeoutNs()}.
         *
         * @param value 1 ms up to a day
         * @return this
         */
        public Builder closeTimeout(final Duration value) {
            closeTimeout = Objects.requireNonNull(value, "closeTimeout");
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#maxConnectionAgeNs()}.
         *
         * @param value 100 ms up to a day; nodes end such connections after 30 min
         * @return this
         */
        public Builder maxConnectionAge(final Duration value) {
            maxConnectionAge = Objects.requireNonNull(value, "maxConnectionAge");
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#maxInFlightPerNode()}.
         *
         * @param value 1 to 65,536
         * @return this
         */
        public Builder maxInFlightPerNode(final int value) {
            maxInFlightPerNode = value;
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#maxValueBytesInFlightPerNode()}.
         *
         * @param value 1 or more; a single request is always accepted
         * @return this
         */
        public Builder maxValueBytesInFlightPerNode(final int value) {
            maxValueBytesInFlightPerNode = value;
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#maxMessageBytes()}.
         *
         * @param value 64 KiB to 1 GiB
         * @return this
         */
        public Builder maxMessageBytes(final int value) {
            maxMessageBytes = value;
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#eventLoopThreads()}.
         *
         * @param value 1 to 256
         * @return this
         */
        public Builder eventLoopThreads(final int value) {
            eventLoopThreads = value;
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#idleStrategy()}.
         *
         * @param value sleep, poll or spin
         * @return this
         */
        public Builder idleStrategy(final IdleStrategy value) {
            idleStrategy = Objects.requireNonNull(value, "idleStrategy");
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#tls()}.
         *
         * @param value files for TLS
         * @return this
         */
        public Builder tls(final DirectTls value) {
            tls = Objects.requireNonNull(value, "tls");
            return this;
        }

        /**
         * Sets {@link DirectTransportOptions#tokenFile()}.
         *
         * @param value file with nothing but the token; needs {@link #tls}
         * @return this
         */
        public Builder tokenFile(final Path value) {
            tokenFile = Objects.requireNonNull(value, "tokenFile");
            return this;
        }

        /**
         * Checks and creates the options.
         *
         * @return the options
         * @throws IllegalArgumentException if a value is out of range, or there is a token without TLS
         */
        public DirectTransportOptions build() {
            return new DirectTransportOptions(this);
        }
    }
}
