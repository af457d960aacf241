package io.quorate.transport.grpc.internal.client.channel;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.ProxiedSocketAddress;
import io.grpc.Status;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the address of one channel.
 *
 * <p>gRPC's own resolver reads addresses from a URI, which can hold neither an IPv6 address nor a host name with an underscore. Also, gRPC logs
 * a warning with a stack trace for every failure of a resolver, although the listener is told. So this resolver reports a failure as a result
 * without addresses, with the cause attached for {@link OneConnectionBalancer}.
 */
final class QuietResolver extends NameResolver {
    /** The reason why there are no addresses. */
    static final Attributes.Key<Status> FAILURE = Attributes.Key.create("io.quorate.resolving-failure");

    /** How long an address has for itself before the next one is dialled beside it. */
    static final Attributes.Key<Long> HEAD_START_NS = Attributes.Key.create("io.quorate.head-start");

    /** Placeholder where gRPC requires a URI. */
    static final String TARGET = "quorate:///";

    private static final Logger LOG = LoggerFactory.getLogger(QuietResolver.class);
    private static final String SCHEME = "quorate";
    /** As RFC 8305 recommends. */
    private static final long MAX_HEAD_START_NS = 250_000_000;

    private final HostPort server;
    private final AddressLookup lookup;
    private final long dialTimeoutNs;
    private final Args args;

    private QuietResolver(
            final HostPort server, final AddressLookup lookup, final long dialTimeoutNs, final Args args) {
        this.server = server;
        this.lookup = lookup;
        this.dialTimeoutNs = dialTimeoutNs;
        this.args = args;
    }

    /** Creates the resolver for a channel to this server; only that channel uses it. */
    static NameResolver.Factory factory(final HostPort server, final AddressLookup lookup, final long dialTimeoutNs) {
        return new NameResolver.Factory() {
            @Override
            public NameResolver newNameResolver(final URI target, final Args args) {
                return new QuietResolver(server, lookup, dialTimeoutNs, args);
            }

            @Override
            public String getDefaultScheme() {
                return SCHEME;
            }
        };
    }

    /** The authority sent to the server. Omits the interface of a link-local address, which has a meaning only on this machine. */
    @Override
    public String getServiceAuthority() {
        final int zone = server.host().indexOf('%');
        return (zone < 0 ? server : new HostPort(server.host().substring(0, zone), server.port())).toString();
    }

    @Override
    public void start(final Listener2 listener) {
        args.getOffloadExecutor().execute(() -> listener.onResult(resolve()));
    }

    @Override
    public void shutdown() {
        // Nothing to release, and gRPC ignores late results.
    }

    private ResolutionResult resolve() {
        try {
            final List<EquivalentAddressGroup> groups = groups();
            return result(groups, groups.isEmpty() ? failure("the name resolves to no address", null) : null);
        } catch (final Throwable e) {
            // Catch everything, so that the dial does not have to wait for its deadline.
            return result(List.of(), failure("the name cannot be resolved", e));
        }
    }

    private List<EquivalentAddressGroup> groups() throws IOException {
        final ProxiedSocketAddress proxied = proxied();
        return proxied == null
                ? lookup.find(server).stream().map(EquivalentAddressGroup::new).toList()
                : List.of(new EquivalentAddressGroup(proxied));
    }

    /** The address by way of the JVM's proxy for this host, as elsewhere in gRPC; null if there is none. */
    private @Nullable ProxiedSocketAddress proxied() throws IOException {
        try {
            // Same as in gRPC, which logs a warning if this fails. The JDK looks up proxies by URI.
            new URI("https", null, server.host(), server.port(), null, null, null);
        } catch (final URISyntaxException e) {
            LOG.debug("{} cannot stand in a URI, so that no proxy is looked for", server, e);
            return null;
        }
        return args.getProxyDetector().proxyFor(InetSocketAddress.createUnresolved(server.host(), server.port()));
    }

    private static Status failure(final String description, final @Nullable Throwable cause) {
        return Status.UNAVAILABLE.withDescription(description).withCause(cause);
    }

    @SuppressWarnings("deprecation") // gRPC 1.68 lacks the replacement of setAddresses
    private ResolutionResult result(final List<EquivalentAddressGroup> groups, final @Nullable Status failure) {
        // The last address still gets half of the dial's time.
        final long headStartNs = Math.min(MAX_HEAD_START_NS, dialTimeoutNs / 2 / Math.max(1, groups.size()));
        return ResolutionResult.newBuilder()
                .setAddresses(groups)
                .setAttributes(
                        failure == null
                                ? Attributes.newBuilder()
                                        .set(HEAD_START_NS, headStartNs)
                                        .build()
                                : Attributes.newBuilder().set(FAILURE, failure).build())
                .build();
    }
}
