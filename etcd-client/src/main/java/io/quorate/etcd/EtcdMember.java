package io.quorate.etcd;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The connection to one member. Connects again whenever it is needed, but holds no request back for that. */
final class EtcdMember {

    /** gRPC sends no pings more often; etcd allows one every 5 s, and none without requests. */
    private static final long KEEP_ALIVE_S = 10;

    private static final long KEEP_ALIVE_TIMEOUT_S = 3;
    private static final long NEVER_IDLE_DAYS = 365;
    private static final long REDIAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final String address;
    private final ManagedChannel channel;
    private final EtcdCredentials credentials;
    private final EtcdListener listener;
    private final AtomicLong nextDialNs = new AtomicLong(System.nanoTime());

    EtcdMember(final String address, final EtcdCredentials credentials, final EtcdListener listener) {
        this.address = address;
        this.credentials = credentials;
        this.listener = listener;
        this.channel = NettyChannelBuilder.forTarget("dns:///" + address, credentials.ofChannel())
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

    /** Connects soon if it is not connected. Called for each request that would go here, so it does that only now and then. */
    void redial() {
        final long now = System.nanoTime();
        final long next = nextDialNs.get();
        if (now - next >= 0 && nextDialNs.compareAndSet(next, now + REDIAL_NS)) {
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
}
