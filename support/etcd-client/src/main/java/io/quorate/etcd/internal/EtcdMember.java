package io.quorate.etcd.internal;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.quorate.etcd.internal.rpc.ClusterGrpc;
import io.quorate.etcd.internal.rpc.MemberListRequest;
import io.quorate.etcd.internal.rpc.MemberListResponse;
import io.quorate.internal.net.Hosts;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The connection to one member. Connects again whenever it is needed, but holds no request back for that. */
final class EtcdMember {

    /** gRPC sends no pings more often; etcd allows one every 5 s, and none without requests. */
    private static final long KEEP_ALIVE_S = 10;

    private static final long KEEP_ALIVE_TIMEOUT_S = 3;
    private static final long NEVER_IDLE_DAYS = 365;
    private static final long REDIAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long PROBE_NS = TimeUnit.SECONDS.toNanos(2);

    /** Until then, gRPC does not ask for the member's new address. */
    private static final int CONNECT_MS = 3_000;

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** Makes a member without a leader refuse a request and end a watch, instead of holding them. */
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final String address;
    private final ManagedChannel channel;
    private final EtcdCredentials credentials;
    private final EtcdListener listener;
    private final AtomicLong nextDialNs = new AtomicLong(System.nanoTime());
    private volatile boolean isAvoided;
    private volatile boolean isLearner;

    // nameResolverFactory is deprecated, but its replacement registers resolvers for the whole process.
    @SuppressWarnings("deprecation")
    EtcdMember(
            final Endpoint endpoint,
            final Hosts hosts,
            final EtcdCredentials credentials,
            final EtcdListener listener) {
        this.address = endpoint.given();
        this.credentials = credentials;
        this.listener = listener;
        this.channel = NettyChannelBuilder.forTarget(MemberResolver.TARGET, credentials.ofChannel())
                .nameResolverFactory(MemberResolver.factory(endpoint, hosts))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS)
                // etcd does not limit its replies, and a transaction may read many large values.
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .directExecutor()
                .disableRetry()
                .disableServiceConfigLookUp()
                .idleTimeout(NEVER_IDLE_DAYS, TimeUnit.DAYS)
                .keepAliveTime(KEEP_ALIVE_S, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_S, TimeUnit.SECONDS)
                .build();
        watch(ConnectivityState.IDLE);
    }

    String address() {
        return address;
    }

    ManagedChannel channel() {
        return channel;
    }

    boolean isReady() {
        return channel.getState(false) == ConnectivityState.READY;
    }

    /** Whether it has said that it has no leader, and nothing else since. */
    boolean isAvoided() {
        return isAvoided;
    }

    /** Whether it has said that it is a learner, and nothing else since. */
    boolean isLearner() {
        return isLearner;
    }

    void onRefusal(final Refusal refusal) {
        if (refusal == Refusal.LEARNER) {
            isLearner = true;
        } else if (refusal == Refusal.NO_LEADER) {
            isLearner = false;
            isAvoided = true;
        }
    }

    static Metadata headers(final @Nullable String token, final boolean insistsOnLeader) {
        final Metadata headers = new Metadata();
        if (token != null) {
            headers.put(TOKEN, token);
        }
        if (insistsOnLeader) {
            headers.put(HAS_LEADER, "true");
        }
        return headers;
    }

    /** Sends a request; it fails if there is no connection. */
    <Q, R> void call(
            final MethodDescriptor<Q, R> method,
            final Q request,
            final Metadata headers,
            final long timeoutNs,
            final UnaryCall.End<R> end) {
        new UnaryCall<>(this, end).start(method, request, headers, timeoutNs, false);
    }

    /** Connects, and finds out whether the member votes and has a leader. Its status would not do: a learner answers that, and some releases tell it only to root. */
    void dial(final long timeoutNs, final UnaryCall.End<MemberListResponse> end) {
        new UnaryCall<>(this, end)
                .start(
                        ClusterGrpc.getMemberListMethod(),
                        MemberListRequest.getDefaultInstance(),
                        headers(null, true),
                        timeoutNs,
                        true);
    }

    /** Connects soon, or asks again whether it can serve. Called for each request that would go here, so it does that only now and then. */
    void recover() {
        final long now = System.nanoTime();
        final long next = nextDialNs.get();
        if (now - next < 0 || !nextDialNs.compareAndSet(next, now + REDIAL_NS)) {
            return;
        }
        if (isReady()) {
            dial(PROBE_NS, new Probe());
        } else {
            credentials.renewSoon();
            // gRPC by itself would wait up to two minutes between attempts.
            channel.resetConnectBackoff();
        }
    }

    private void watch(final ConnectivityState last) {
        channel.notifyWhenStateChanged(last, () -> {
            if (last == ConnectivityState.READY) {
                credentials.renewSoon();
            }
            final ConnectivityState state = channel.getState(true);
            if (state == ConnectivityState.READY) {
                listener.onConnection(address, true);
            } else if (last == ConnectivityState.READY) {
                listener.onConnection(address, false);
            }
            if (state != ConnectivityState.SHUTDOWN) {
                watch(state);
            }
        });
    }

    /** A member checks first that it votes and has a leader, so any other refusal shows that it can serve. */
    private final class Probe implements UnaryCall.End<MemberListResponse> {
        @Override
        public void onReply(final MemberListResponse response) {
            isLearner = false;
            isAvoided = false;
        }

        @Override
        public void onFailure(final Failed failed) {
            if (failed.refusal() != Refusal.NO_LEADER
                    && failed.refusal() != Refusal.LEARNER
                    && failed.failure() != EtcdFailure.TIMEOUT) {
                isLearner = false;
                isAvoided = false;
            }
        }
    }
}
