package io.quorate.server.grpc.internal.server;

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
import io.quorate.proto.v1.TrafficGrpc;
import io.quorate.serving.internal.access.Access;
import io.quorate.serving.internal.access.GuardedNode;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.access.PeerIdentity;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.internal.wire.Bearer;
import io.quorate.transport.grpc.internal.wire.StreamMethod;
import io.quorate.transport.grpc.internal.wire.WireFailure;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Set;

/**
 * Lets {@link Access} decide on every gRPC call. Methods that carry single keys are checked request by request; every
 * other one needs the role admin. Only the health service is open to everyone.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class AccessInterceptor extends ServerTransportFilter implements ServerInterceptor {

    private static final Attributes.Key<PeerIdentity> PEER = Attributes.Key.create("io.quorate.peer");
    private static final Attributes.Key<GuardedNode> NODE = Attributes.Key.create("io.quorate.guarded-node");

    /** Methods whose requests {@link GuardedNode} sees. */
    private static final Set<String> CHECKED_INSIDE = Set.of(
            KVStoreGrpc.getGetMethod().getFullMethodName(),
            KVStoreGrpc.getPutMethod().getFullMethodName(),
            KVStoreGrpc.getGetRingStateMethod().getFullMethodName(),
            ReplicaGrpc.getReadVersionMethod().getFullMethodName(),
            ReplicaGrpc.getAtomicMethod().getFullMethodName(),
            ReplicaGrpc.getGetRingMethod().getFullMethodName(),
            StreamMethod.OPERATE.getFullMethodName());

    private final Access access;

    public AccessInterceptor(final Access access) {
        this.access = access;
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

    @Override
    public Attributes transportReady(final Attributes attributes) {
        return attributes.toBuilder()
                .set(PEER, PeerIdentity.of(attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION)))
                .build();
    }

    @Override
    public <Q, M> ServerCall.Listener<Q> interceptCall(
            final ServerCall<Q, M> call, final Metadata headers, final ServerCallHandler<Q, M> next) {
        if (HealthGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())) {
            return next.startCall(call, headers);
        }
        final String method = call.getMethodDescriptor().getFullMethodName();
        final Access.Verdict verdict = access.admit(callerOf(call, headers), kindOf(method), method);
        if (verdict instanceof final Access.Refused refused) {
            return refuse(call, refused.code(), refused.why());
        }
        final Attributes attributes = call.getAttributes().toBuilder()
                .set(NODE, ((Access.Admitted) verdict).node())
                .build();
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public Attributes getAttributes() {
                        return attributes;
                    }
                },
                headers);
    }

    private static Access.Call kindOf(final String method) {
        if (CHECKED_INSIDE.contains(method)) {
            return Access.Call.KEYS;
        }
        if (method.equals(TrafficGrpc.getSampleMethod().getFullMethodName())) {
            return Access.Call.SAMPLE;
        }
        return method.equals(ReplicaGrpc.getScanMethod().getFullMethodName()) ? Access.Call.SCAN : Access.Call.ADMIN;
    }

    private static Access.Caller callerOf(final ServerCall<?, ?> call, final Metadata headers) {
        final SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        final String header = headers.get(Bearer.AUTHORIZATION);
        return new Access.Caller(
                remote == null ? new InetSocketAddress(0) : remote,
                peerOf(call),
                header != null,
                header == null ? null : Bearer.tokenOf(header));
    }

    private static PeerIdentity peerOf(final ServerCall<?, ?> call) {
        final PeerIdentity known = call.getAttributes().get(PEER);
        return known == null ? PeerIdentity.NONE : known;
    }

    private static <Q> ServerCall.Listener<Q> refuse(final ServerCall<Q, ?> call, final int code, final String why) {
        final Status status = WireFailure.statusOf(ReplicaListener.REFUSED, code, why);
        call.close(status, WireFailure.trailersOf(ReplicaListener.REFUSED, code, 0));
        return new ServerCall.Listener<>() {};
    }
}
