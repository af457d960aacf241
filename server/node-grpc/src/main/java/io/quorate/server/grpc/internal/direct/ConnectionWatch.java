package io.quorate.server.grpc.internal.direct;

import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.serving.internal.limits.AddressLimits;
import java.util.concurrent.TimeUnit;

/** Says when a direct connection is too silent, idle or old, or floods the node. Knows no clock and no socket. */
final class ConnectionWatch {

    /** What a connection needs. */
    enum Step {
        NOTHING,
        PING,
        GOODBYE_IDLE,
        GOODBYE_OLD,
        CLOSE
    }

    /** The time that a client gets to end its requests after a goodbye. */
    static final long GRACE_NS = TimeUnit.MINUTES.toNanos(1);

    private static final long LONGEST_GAP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SHORTEST_GAP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final GrpcNodeServerOptions options;
    private final long maxAgeNs;
    private final int allowance;
    private final long openedNs;
    private long heardNs;
    private boolean isHandshakeDone;
    private boolean awaitsPong;
    private long pingedNs;
    private boolean isLeaving;
    private long goodbyeNs;
    private int credit;
    private long renewedNs;

    /** {@code allowance} is the number of packets without data in {@link AddressLimits#WINDOW_NS}. */
    ConnectionWatch(final GrpcNodeServerOptions options, final long maxAgeNs, final int allowance, final long nowNs) {
        this.options = options;
        this.maxAgeNs = maxAgeNs;
        this.allowance = allowance;
        this.openedNs = nowNs;
        this.heardNs = nowNs;
        this.credit = allowance;
        this.renewedNs = nowNs;
    }

    /** The time between two calls of {@link #look}. */
    long gapNs() {
        final long shortestNs = Math.min(
                options.handshakeTimeoutNs(), Math.min(options.keepAliveTimeoutNs(), options.maxConnectionIdleNs()));
        return Math.max(SHORTEST_GAP_NS, Math.min(LONGEST_GAP_NS, shortestNs / 4));
    }

    void onBytes(final long nowNs) {
        heardNs = nowNs;
        awaitsPong = false;
    }

    long heardNs() {
        return heardNs;
    }

    void onHandshakeDone() {
        isHandshakeDone = true;
    }

    /** False if it has been said before. */
    boolean onGoodbye(final long nowNs) {
        if (isLeaving) {
            return false;
        }
        isLeaving = true;
        goodbyeNs = nowNs;
        return true;
    }

    /** Counts a packet. One with data earns the right to some without. Returns false if the connection floods the node. */
    boolean admits(final int earned) {
        if (earned > 0) {
            credit = Math.min(credit + earned, allowance);
            return true;
        }
        if (heardNs - renewedNs > AddressLimits.WINDOW_NS) {
            renewedNs = heardNs;
            credit = allowance;
        }
        return --credit >= 0;
    }

    /** {@code idleNs} is for how long the connection has had no request. */
    Step look(final long nowNs, final long idleNs) {
        if (!isHandshakeDone) {
            return nowNs - openedNs >= options.handshakeTimeoutNs() ? Step.CLOSE : Step.NOTHING;
        }
        if ((awaitsPong && nowNs - pingedNs >= options.keepAliveTimeoutNs())
                || (isLeaving && nowNs - goodbyeNs >= GRACE_NS)) {
            return Step.CLOSE;
        }
        if (!awaitsPong && nowNs - heardNs >= options.keepAliveTimeNs()) {
            awaitsPong = true;
            pingedNs = nowNs;
            return Step.PING;
        }
        if (isLeaving) {
            return Step.NOTHING;
        }
        if (nowNs - openedNs >= maxAgeNs) {
            return Step.GOODBYE_OLD;
        }
        return idleNs >= options.maxConnectionIdleNs() ? Step.GOODBYE_IDLE : Step.NOTHING;
    }
}
