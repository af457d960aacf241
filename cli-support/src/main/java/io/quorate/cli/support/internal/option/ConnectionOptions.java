package io.quorate.cli.support.internal.option;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.NodeConfig;
import io.quorate.quorum.Consistency;
import io.quorate.ring.RingConfig;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.DirectTls;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.LegacyServers;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import io.quorate.url.internal.TransportProvider;
import io.quorate.validation.KeyValuePolicy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for connecting to a cluster, and for its keys and values. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ConnectionOptions {

    static final KeyValuePolicy BINARY =
            KeyValuePolicy.binary(NodeConfig.DEFAULT_MAX_KEY_BYTES, NodeConfig.DEFAULT_MAX_VALUE_BYTES);
    /** The hidden option with those parameters of a URL that have no option of their own. */
    public static final String CLIENT_URL = "client-url";

    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofHours(24);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private RingOptions ring;

    @Mixin
    private TlsOptions tls;

    @Option(
            names = "--consistency",
            paramLabel = "LEVEL",
            defaultValue = "quorum",
            description = "Consistency level. quorum: gets never go backwards; eventual: a get returns the newest of R"
                    + " replies; linearizable: as quorum, on nodes with --linearizable-puts, which demand"
                    + " real-time order of all clients (default: ${DEFAULT-VALUE}).")
    private Consistency consistency;

    @Option(
            names = "--dial-timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = Durations.class,
            description = "Time to wait for the first connection (default: ${DEFAULT-VALUE}).")
    private Duration dialTimeout;

    @Option(
            names = "--legacy",
            paramLabel = "KIND",
            defaultValue = "probe",
            description =
                    "What servers other than Quorate nodes do with a put's timestamp. honouring: keep it; stamping:"
                            + " replace it; probe: find out with a reserved key (default: ${DEFAULT-VALUE}).")
    private LegacyServers legacy;

    @Option(
            names = "--transport",
            paramLabel = "KIND",
            defaultValue = "grpc",
            description = "How to reach the servers. direct: Quorate nodes, over plain TCP or TLS, the fastest; grpc:"
                    + " Quorate nodes of any release, or older servers; redis: Redis or Valkey servers set up by"
                    + " 'quorate redis init' (default: ${DEFAULT-VALUE}; direct for nodes that the command starts, and"
                    + " for operations on one key if the nodes have it).")
    private TransportKind transport;

    @Option(
            names = IdleOption.NAME,
            paramLabel = IdleOption.LABEL,
            defaultValue = IdleOption.DEFAULT,
            description = "How the direct transport waits for replies, and nodes that the command starts for requests. "
                    + IdleOption.CHOICES)
    private IdleStrategy idle;

    @Mixin
    private RedisOptions redis;

    @Option(
            names = "--binary",
            description =
                    "Allow arbitrary bytes, in keys up to 256 bytes and values up to 1 MiB. By default, both must be"
                            + " printable ASCII: keys up to 128 bytes without [ or ], values up to 2048 bytes and not"
                            + " uuencoded.")
    private boolean binary;

    @Option(names = "--" + CLIENT_URL, hidden = true)
    private @Nullable String clientUrl;

    /** {@return the options of the ring} */
    public RingOptions ring() {
        return ring;
    }

    /** {@return the options for encryption} */
    public TlsOptions tls() {
        return tls;
    }

    /** {@return the policy that keys and values must meet} */
    public KeyValuePolicy policy() {
        if (!binary || clientUrl == null) {
            return binary ? BINARY : KeyValuePolicy.original();
        }
        final ClientUrl url = ClientUrl.parse(clientUrl);
        return KeyValuePolicy.binary(
                Objects.requireNonNullElse(url.get(Parameter.MAX_KEY_BYTES, Integer.class), BINARY.maxKeyBytes()),
                Objects.requireNonNullElse(url.get(Parameter.MAX_VALUE_BYTES, Integer.class), BINARY.maxValueBytes()));
    }

    /** {@return the key in UTF-8, if it is valid} */
    public byte[] key(final String text) {
        return key(text.getBytes(StandardCharsets.UTF_8));
    }

    /** {@return the same key, if it is valid} */
    public byte[] key(final byte[] key) {
        checkText(policy().validateKey(key, 0, key.length));
        return key;
    }

    /** {@return the same value, if it is valid} */
    public byte[] value(final byte[] value) {
        checkText(policy().validateValue(value, 0, value.length));
        return value;
    }

    private void checkText(final @Nullable String problem) {
        if (problem != null) {
            throw new UsageError(spec, problem.replace("KeyValuePolicy.binary", "--binary"));
        }
    }

    /** Allows arbitrary bytes, as {@code --binary} does. */
    public void allowBinary() {
        binary = true;
    }

    /** {@return whether keys and values may contain arbitrary bytes} */
    public boolean isBinary() {
        return binary;
    }

    /** {@return how long to wait for the first server} */
    public Duration dialTimeout() {
        return dialTimeout;
    }

    /** {@return whether puts are linearizable, which the nodes must support} */
    public boolean linearizablePuts() {
        return consistency == Consistency.LINEARIZABLE;
    }

    /** {@return whether gets return the newest of R replies} */
    public boolean isEventual() {
        return consistency == Consistency.EVENTUAL;
    }

    /** Checks the options before anything is opened. */
    void check() {
        ring.config();
        if (transport == TransportKind.REDIS) {
            tls.checkForRedis();
        } else {
            redis.refuse();
        }
        checkForDirect();
        tls.check();
        checkTime("--dial-timeout", dialTimeout);
    }

    /** Refuses options that the direct transport lacks. Default values pass, because the saved options of a run include them. */
    private void checkForDirect() {
        if (transport == TransportKind.DIRECT && needsGrpc()) {
            throw new UsageError(
                    spec,
                    "--legacy=" + OptionNames.value(legacy) + " is for older servers, which --transport=direct cannot"
                            + " reach: use --transport=grpc, or leave it out");
        }
        if (transport != TransportKind.DIRECT && idle != IdleStrategy.SLEEP) {
            throw new UsageError(
                    spec,
                    IdleOption.argument(idle) + " has no effect on the " + OptionNames.value(transport)
                            + " transport: use --transport=direct, or leave it out");
        }
    }

    boolean needsGrpc() {
        return legacy != LegacyServers.PROBE;
    }

    /** Chooses the direct transport, unless an option needs gRPC. */
    public void preferDirect() {
        if (!needsGrpc()) {
            transport = TransportKind.DIRECT;
        }
    }

    /** Resets the direct transport's options to their defaults, for a target that does not use a transport. */
    public void ignoreDirect() {
        if (transport == TransportKind.DIRECT) {
            transport = TransportKind.GRPC;
        }
        idle = IdleStrategy.SLEEP;
    }

    /** {@return the kind of servers} */
    public TransportKind transportKind() {
        return transport;
    }

    /** {@return how the transport's threads wait} */
    public IdleStrategy idle() {
        return idle;
    }

    void checkTime(final String option, final Duration time) {
        if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
            throw new UsageError(spec, option + "=" + Durations.text(time) + " must be at least 1ms and at most 24h");
        }
    }

    /** {@return the transport to the servers, encrypted as the options say} */
    public Transport transport(final int maxInFlightPerNode, final Duration longestDial) {
        return transport(maxInFlightPerNode, longestDial, tls.files());
    }

    /** {@return the transport to the servers, with these files for TLS, or for plaintext} */
    public Transport transport(
            final int maxInFlightPerNode, final Duration longestDial, final @Nullable GrpcTls files) {
        if (transport == TransportKind.REDIS) {
            final Integer loops = clientUrl == null
                    ? null
                    : ClientUrl.parse(clientUrl).get(Parameter.EVENT_LOOP_THREADS, Integer.class);
            return RedisServers.of(redis, files, maxInFlightPerNode, longestDial, loops)
                    .transport();
        }
        return toNodes(transport, maxInFlightPerNode, longestDial, files);
    }

    /** {@return the Redis servers, for an operator's commands} */
    public RedisServers redisServers() {
        return RedisServers.of(redis, tls.files(), 1, dialTimeout);
    }

    /** The direct transport, whatever {@code --transport} says. */
    Transport directTransport(final int maxInFlightPerNode) {
        return toNodes(TransportKind.DIRECT, maxInFlightPerNode, dialTimeout, tls.files());
    }

    private Transport toNodes(
            final TransportKind kind,
            final int maxInFlightPerNode,
            final Duration longestDial,
            final @Nullable GrpcTls files) {
        try {
            return kind == TransportKind.DIRECT
                    ? direct(maxInFlightPerNode, longestDial, files)
                    : grpc(maxInFlightPerNode, longestDial, files);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, OptionNames.in(String.valueOf(e.getMessage())), e);
        }
    }

    /** {@return a transport for the calls that only gRPC has; a node serves it on the port of the direct transport} */
    public GrpcTransport grpcTransport() {
        return grpc(1, dialTimeout, tls.files());
    }

    private Transport direct(final int maxInFlightPerNode, final Duration longestDial, final @Nullable GrpcTls files) {
        final DirectTransportOptions.Builder options = DirectTransportOptions.builder()
                .dialTimeout(longestDial)
                .maxInFlightPerNode(maxInFlightPerNode)
                .idleStrategy(idle);
        if (clientUrl != null) {
            final ClientUrl url = ClientUrl.parse(clientUrl);
            url.ifSet(Parameter.EVENT_LOOP_THREADS, Integer.class, options::eventLoopThreads);
            url.ifSet(Parameter.KEEP_ALIVE_TIME, Duration.class, options::keepAliveTime);
            url.ifSet(Parameter.KEEP_ALIVE_TIMEOUT, Duration.class, options::keepAliveTimeout);
            options.maxMessageBytes(
                    TransportProvider.messageBytes(policy(), DirectTransportOptions.DEFAULT.maxMessageBytes()));
        }
        if (files != null) {
            options.tls(new DirectTls(files.ca(), files.certificate(), files.key(), files.passwordFile()));
        }
        if (tls.tokenFile() != null) {
            options.tokenFile(tls.tokenFile());
        }
        return DirectTransport.create(options.build());
    }

    private GrpcTransport grpc(
            final int maxInFlightPerNode, final Duration longestDial, final @Nullable GrpcTls files) {
        final GrpcTransportOptions.Builder options = GrpcTransportOptions.builder()
                .dialTimeout(longestDial)
                .maxInFlightPerNode(maxInFlightPerNode)
                .legacyServers(legacy);
        if (clientUrl != null) {
            final ClientUrl url = ClientUrl.parse(clientUrl);
            // Commands also use gRPC beside the direct transport, whose keep-alive may be too short for it.
            if (url.scheme() == Scheme.GRPC) {
                url.ifSet(Parameter.EVENT_LOOP_THREADS, Integer.class, options::eventLoopThreads);
                url.ifSet(Parameter.KEEP_ALIVE_TIME, Duration.class, options::keepAliveTime);
                url.ifSet(Parameter.KEEP_ALIVE_TIMEOUT, Duration.class, options::keepAliveTimeout);
            }
            final int bytes =
                    TransportProvider.messageBytes(policy(), GrpcTransportOptions.DEFAULT.maxInboundMessageBytes());
            options.maxInboundMessageBytes(bytes).maxOutboundMessageBytes(bytes);
        }
        if (files != null) {
            options.tls(files);
        }
        if (tls.tokenFile() != null) {
            options.tokenFile(tls.tokenFile());
        }
        return GrpcTransport.create(options.build());
    }

    /** {@return a majority of N, the default of both quorums} */
    public int majority() {
        return ring.config().replicationFactor() / 2 + 1;
    }

    /** {@return a client builder with majority quorums, without servers and transport} */
    QuorateClientBuilder client() {
        final RingConfig config = ring.config();
        return (clientUrl == null ? QuorateClient.builder() : QuorateClient.builder(clientUrl))
                .replicationFactor(config.replicationFactor())
                .keyHash(config.hash())
                .vnodesPerWeight(config.vnodesPerWeight())
                .readQuorum(majority())
                .writeQuorum(majority())
                .consistency(consistency)
                .policy(policy())
                .dialTimeout(dialTimeout);
    }

    /** {@return whether the client's URL says how often the ring is read} */
    public boolean setsRingRefresh() {
        return clientUrl != null && clientUrl.contains("ring-refresh-");
    }
}
