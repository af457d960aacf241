package io.quorate.transport.grpc;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.ring.RingState;
import io.quorate.transport.ReplicaListener;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who calls a node, and what they may do.
 *
 * <p>A call with a token is from the token's principal, any other from the principal in the client's certificate. Methods that carry single keys
 * are checked request by request, in {@link GuardedNode}. Every other method needs the role admin. Whoever has a certificate for the host of a
 * member of the ring is a member, and has that role. Only the health service is open to everyone.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Access extends ServerTransportFilter implements ServerInterceptor {
    static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    static final String BEARER = "Bearer ";

    private static final Attributes.Key<PeerIdentity> PEER = Attributes.Key.create("io.quorate.peer");
    private static final Attributes.Key<GuardedNode> NODE = Attributes.Key.create("io.quorate.guarded-node");
    /** Methods whose requests {@link GuardedNode} sees. */
    private static final Set<String> CHECKED_INSIDE = Set.of(
            KVStoreGrpc.getGetMethod().getFullMethodName(),
            KVStoreGrpc.getPutMethod().getFullMethodName(),
            KVStoreGrpc.getGetRingStateMethod().getFullMethodName(),
            ReplicaGrpc.getReadVersionMethod().getFullMethodName(),
            ReplicaGrpc.getGetRingMethod().getFullMethodName(),
            StreamMethod.OPERATE.getFullMethodName());

    private final ClientLoad loadOfMembers = new ClientLoad();
    private final AccessFile file;
    private final AccessLog log = new AccessLog();
    private final AddressLimits addresses;
    private final NodeHandler node;
    private final Supplier<RingState> ring;
    /** What this node's own certificate says. */
    private final Supplier<PeerIdentity> self;

    Access(
            final AccessFile file,
            final AddressLimits addresses,
            final NodeHandler node,
            final Supplier<RingState> ring,
            final Supplier<PeerIdentity> self) {
        this.file = file;
        this.addresses = addresses;
        this.node = node;
        this.ring = ring;
        this.self = self;
    }

    /** The node for the requests of a call: as the caller may see it, if there are rights. */
    static NodeHandler nodeOf(final ServerCall<?, ?> call, final NodeHandler unguarded) {
        final GuardedNode guarded = call.getAttributes().get(NODE);
        return guarded == null ? unguarded : guarded;
    }

    /** What the caller has under way: its principal if the call needs one, or else its address. */
    static ClientLoad loadOf(final ServerCall<?, ?> call, final AddressLimits addresses) {
        final GuardedNode guarded = call.getAttributes().get(NODE);
        return guarded == null
                ? addresses.loadOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                : guarded.principal().load();
    }

    void close() {
        file.close();
    }

    AccessLog log() {
        return log;
    }

    @Override
    public Attributes transportReady(final Attributes attributes) {
        return attributes.toBuilder()
                .set(PEER, PeerIdentity.of(attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION)))
                .build();
    }

    @Override
    public <Q, M> ServerCall.Listener<Q> interceptCall(
            final ServerCall<Q, M> call, final Metadata headers, final ServerCallHandler<Q, M> next) {
        final String method = call.getMethodDescriptor().getFullMethodName();
        if (HealthGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())) {
            return next.startCall(call, headers);
        }
        final SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        final SocketAddress address = remote == null ? new InetSocketAddress(0) : remote;
        final PeerIdentity peer = peerOf(call);
        if (addresses.isGuessing(address)) {
            return refuse(call, ReplicaListener.CODE_UNAUTHENTICATED, "too many failed logins from this address");
        }
        final String token = headers.get(AUTHORIZATION);
        final Role needed = CHECKED_INSIDE.contains(method) ? Role.READ : Role.ADMIN;
        final Principal known = token == null ? ofCertificate(peer) : ofToken(file, token);
        final Principal member =
                token == null && (known == null || !known.grant().includes(needed)) ? asMember(peer) : null;
        final Principal principal = member == null ? known : member;
        if (principal == null) {
            final String why = token != null
                    ? "the token is not valid"
                    : peer.name() == null
                            ? "a token is needed, or a certificate with a URI or DNS name"
                            : peer.name() + " is not known to this node";
            addresses.failed(address);
            log.unauthenticated(why + ", from " + address);
            return refuse(call, ReplicaListener.CODE_UNAUTHENTICATED, why);
        }
        if (!principal.grant().includes(needed)) {
            final String why = principal.name() + " may not call " + method;
            log.denied(why);
            return refuse(call, ReplicaListener.CODE_PERMISSION_DENIED, why);
        }
        // Members scan each other all the time, but start no repairs.
        if (needed == Role.ADMIN
                && (member == null || !method.equals(ReplicaGrpc.getScanMethod().getFullMethodName()))) {
            log.admin(principal.name(), address.toString(), method);
        }
        final GuardedNode guarded = new GuardedNode(node, principal, address.toString(), log);
        final Attributes attributes =
                call.getAttributes().toBuilder().set(NODE, guarded).build();
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public Attributes getAttributes() {
                        return attributes;
                    }
                },
                headers);
    }

    private static PeerIdentity peerOf(final ServerCall<?, ?> call) {
        final PeerIdentity known = call.getAttributes().get(PEER);
        return known == null ? PeerIdentity.NONE : known;
    }

    private @Nullable Principal ofCertificate(final PeerIdentity peer) {
        return peer.name() == null ? null : file.ofCertificate(peer.name());
    }

    static @Nullable Principal ofToken(final AccessFile file, final String authorization) {
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? file.ofToken(authorization.substring(BEARER.length()))
                : null;
    }

    /**
     * The caller as a member, or null. A wildcard counts only in a certificate with the same names as this node's: one for a whole domain may
     * belong to anybody.
     */
    private @Nullable Principal asMember(final PeerIdentity peer) {
        final MemberPrincipal member = new MemberPrincipal(
                host -> peer.names(host) || (peer.hasWildcardFor(host) && peer.equals(self.get())),
                ring,
                loadOfMembers);
        return member.isMember() ? member : null;
    }

    private static <Q> ServerCall.Listener<Q> refuse(final ServerCall<Q, ?> call, final int code, final String why) {
        final Status status = WireFailure.statusOf(ReplicaListener.REFUSED, code, why);
        call.close(status, WireFailure.trailersOf(ReplicaListener.REFUSED, code, 0));
        return new ServerCall.Listener<>() {};
    }
}
