package io.quorate.load.internal.cli.session;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Connector;
import io.quorate.load.internal.cli.option.load.TargetRules;
import io.quorate.metrics.ClientListener;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Connects clients with the options of a command, and with capacity for as many operations as its load has in flight: the cap is the load's, and the
 * client's own must not get in its way.
 */
final class ClientFactory {

    /** The most that a client takes. */
    private static final int MAX_IN_FLIGHT = 500_000;

    /**
     * A refresh takes rare branches of the hot code, here and on the nodes. After the usual 30 s, the first one would
     * make every JVM compile that code again, in the middle of a measurement.
     */
    private static final Duration RING_REFRESH = Duration.ofSeconds(2);

    private static final Duration SPACE_REFRESH = Duration.ofMillis(100);

    private final CommandSpec spec;
    private final ClientOptions options;
    private final int maxInFlight;

    ClientFactory(final CommandSpec spec, final ClientOptions options, final int maxInFlight) {
        this.spec = spec;
        this.options = options;
        this.maxInFlight = maxInFlight;
    }

    /** Clients with capacity for multi-gets, in which each key is an operation of the client. */
    ClientFactory forGetsOf(final int keys) {
        return new ClientFactory(spec, options, (int) Math.min(MAX_IN_FLIGHT, (long) maxInFlight * keys));
    }

    ClientOptions options() {
        return options;
    }

    QuorateClient connect(final String servers, final Duration dialTimeout, final ClientListener listener) {
        return connect(servers, dialTimeout, options.reach().tls().files(), listener);
    }

    /** Encrypted by these files, or plaintext, whatever the options say. */
    QuorateClient connect(
            final String servers,
            final Duration dialTimeout,
            final @Nullable GrpcTls tls,
            final ClientListener listener) {
        final int perNode = Math.max(GrpcTransportOptions.DEFAULT.maxInFlightPerNode(), maxInFlight);
        return Connector.connect(
                builder ->
                        refreshEarly(limits(builder, listener)).target(servers).dialTimeout(dialTimeout),
                options.client(),
                options.reach().transport(perNode, dialTimeout, tls),
                spec);
    }

    QuorateClient connectForSpace(final String servers) {
        final Duration dialTimeout = options.reach().dialTimeout();
        return Connector.connect(
                builder -> builder.ringRefreshInterval(SPACE_REFRESH)
                        .ringRefreshGap(SPACE_REFRESH)
                        .target(servers)
                        .dialTimeout(dialTimeout),
                options.client(),
                options.reach()
                        .transport(
                                GrpcTransportOptions.DEFAULT.maxInFlightPerNode(),
                                dialTimeout,
                                options.reach().tls().files()),
                spec);
    }

    QuorateClient connect(final EmbeddedCluster cluster, final ClientListener listener) {
        return Connector.connect(
                builder -> limits(builder, listener).seeds(cluster.addresses()),
                options.client(),
                cluster.transport(),
                spec);
    }

    private QuorateClientBuilder limits(final QuorateClientBuilder builder, final ClientListener listener) {
        // The load keeps its own cap. A client counts its operations more cheaply up to half of its limit.
        final int limit = Math.max(maxInFlight, (int) Math.min(MAX_IN_FLIGHT, 2L * maxInFlight));
        return TargetRules.withCapacityFor(options, builder, limit).listener(listener);
    }

    private QuorateClientBuilder refreshEarly(final QuorateClientBuilder builder) {
        return options.reach().setsRingRefresh() ? builder : builder.ringRefreshInterval(RING_REFRESH);
    }
}
