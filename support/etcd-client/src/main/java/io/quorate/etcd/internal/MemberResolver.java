package io.quorate.etcd.internal;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.ProxiedSocketAddress;
import io.grpc.Status;
import io.quorate.internal.net.FirstAnswer;
import io.quorate.internal.net.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Finds the addresses of one member, at the start and after each failure.
 *
 * <p>gRPC's own resolver takes neither an IPv6 address nor a name with an underscore, and keeps an answer for 30 s. And gRPC tries addresses one
 * after another, each for its whole time limit, so the one that answers is put first.
 */
final class MemberResolver extends NameResolver {
    /** Placeholder where gRPC requires a URI. */
    static final String TARGET = "etcd:///";

    private static final long SEARCH_NS = TimeUnit.SECONDS.toNanos(2);

    private final Endpoint endpoint;
    private final Hosts hosts;
    private final Args args;
    private final AtomicBoolean isResolving = new AtomicBoolean();
    private @Nullable Listener2 listener;

    private MemberResolver(final Endpoint endpoint, final Hosts hosts, final Args args) {
        this.endpoint = endpoint;
        this.hosts = hosts;
        this.args = args;
    }

    static NameResolver.Factory factory(final Endpoint endpoint, final Hosts hosts) {
        return new NameResolver.Factory() {
            @Override
            public NameResolver newNameResolver(final URI target, final Args args) {
                return new MemberResolver(endpoint, hosts, args);
            }

            @Override
            public String getDefaultScheme() {
                return "etcd";
            }
        };
    }

    @Override
    public String getServiceAuthority() {
        return endpoint.authority();
    }

    @Override
    public void start(final Listener2 newListener) {
        listener = newListener;
        resolveSoon(false);
    }

    @Override
    public void refresh() {
        resolveSoon(true);
    }

    @Override
    public void shutdown() {
        // Nothing to release, and gRPC ignores late results.
    }

    private void resolveSoon(final boolean hasFailed) {
        final Listener2 told = listener;
        if (told != null && isResolving.compareAndSet(false, true)) {
            args.getOffloadExecutor().execute(() -> resolve(told, hasFailed));
        }
    }

    @SuppressWarnings("deprecation") // gRPC 1.68 lacks the replacement of setAddresses
    private void resolve(final Listener2 told, final boolean hasFailed) {
        try {
            told.onResult(ResolutionResult.newBuilder()
                    .setAddresses(groups(hasFailed))
                    .build());
        } catch (final IOException | RuntimeException e) {
            told.onError(Status.UNAVAILABLE
                    .withDescription("Unable to resolve host " + endpoint.host())
                    .withCause(e));
        } finally {
            isResolving.set(false);
        }
    }

    private List<EquivalentAddressGroup> groups(final boolean hasFailed) throws IOException {
        final ProxiedSocketAddress proxied = proxied();
        if (proxied != null) {
            return List.of(new EquivalentAddressGroup(proxied));
        }
        final List<InetAddress> found = hasFailed ? hosts.lookUpLatest(endpoint.host()) : hosts.lookUp(endpoint.host());
        final Set<InetAddress> ordered = new LinkedHashSet<>(found.size() > 1 ? answering() : List.of());
        ordered.addAll(found);
        return ordered.stream()
                .map(address -> new EquivalentAddressGroup(new InetSocketAddress(address, endpoint.port())))
                .toList();
    }

    /** One address, or none. */
    private List<InetAddress> answering() {
        final long deadlineNs = System.nanoTime() + SEARCH_NS;
        try (SocketChannel socket = FirstAnswer.connect(hosts, endpoint.host(), endpoint.port(), deadlineNs)) {
            return List.of(socket.socket().getInetAddress());
        } catch (final IOException e) {
            // gRPC tries them too, and tells the cause.
            return List.of();
        }
    }

    /** The address by way of the JVM's proxy for this host; null if there is none. */
    private @Nullable ProxiedSocketAddress proxied() throws IOException {
        try {
            final var unused = new URI("https", null, endpoint.host(), endpoint.port(), null, null, null);
        } catch (final URISyntaxException e) {
            // The JDK looks up proxies by URI, and gRPC would log a warning.
            return null;
        }
        return args.getProxyDetector().proxyFor(InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port()));
    }
}
