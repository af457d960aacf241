package io.quorate.serving.internal.limits;

import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Spaces out the new connections of each address. Hundreds of them at once would stall the event loops twice: when they are set up, and when they
 * all time out together.
 *
 * <p><b>Threads.</b> That of the listening channel. <b>Source.</b> The generic cell rate algorithm (ITU-T I.371).
 */
public final class ConnectionPace {
    public static final int BURST = 16;
    public static final long LONGEST_GAP_NS = TimeUnit.MILLISECONDS.toNanos(4);
    /** Well below the dial timeouts of clients. */
    static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int SWEEP_AT = 4_096;

    private final long gapNs;
    /** For each address, when its burst allowance is fully restored. */
    private final Map<Long, Long> restedAtNs = new HashMap<>();

    /** Waiting connections count as open, so no more than {@code maxConnections} of an address wait. */
    public ConnectionPace(final int maxConnections) {
        this.gapNs = Math.min(LONGEST_GAP_NS, LONGEST_WAIT_NS / maxConnections);
    }

    /** Reserves the next admission time for an address, and returns the wait until then. */
    public long nextWaitNs(final @Nullable SocketAddress address, final long nowNs) {
        final Long key = AddressLimits.keyOf(address);
        if (key == null) {
            return 0;
        }
        if (restedAtNs.size() > SWEEP_AT) {
            restedAtNs.values().removeIf(atNs -> atNs - nowNs <= 0);
        }
        final long busyNs = Math.max(0, restedAtNs.getOrDefault(key, nowNs) - nowNs) + gapNs;
        restedAtNs.put(key, nowNs + busyNs);
        return Math.max(0, busyNs - BURST * gapNs);
    }
}
