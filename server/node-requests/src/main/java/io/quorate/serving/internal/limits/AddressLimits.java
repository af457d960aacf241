package io.quorate.serving.internal.limits;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the open connections, failed logins, floods and requests in flight of each address. After too many failed
 * logins or floods, an address gets no new connection until the window has passed. An IPv6 network of 64 bits counts as
 * one address, since its owner has them all.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class AddressLimits {
    public static final int MAX_FAILURES = 100;
    public static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int SWEEP_AT = 4_096;
    /** Whoever has many addresses can keep the table full. Each of their connections must not cost a walk through it. */
    private static final long SWEEP_GAP_NS = TimeUnit.SECONDS.toNanos(1);

    private final int maxConnections;
    private final LongSupplier clock;
    private final Map<Long, Usage> usages = new ConcurrentHashMap<>();
    private final AtomicLong sweptNs;

    /** What an address has now, and did lately. */
    private record Usage(int open, int failures, int floods, long windowStartNs, ClientLoad load) {
        Usage at(final long nowNs) {
            return nowNs - windowStartNs > WINDOW_NS ? new Usage(open, 0, 0, nowNs, load) : this;
        }

        Usage opened(final int change) {
            return new Usage(open + change, failures, floods, windowStartNs, load);
        }

        boolean isBlocked() {
            return failures + floods >= MAX_FAILURES;
        }

        boolean isGone() {
            return open <= 0 && failures + floods == 0 && load.isIdle();
        }
    }

    public AddressLimits(final int maxConnections, final LongSupplier clock) {
        this.maxConnections = maxConnections;
        this.clock = clock;
        this.sweptNs = new AtomicLong(clock.getAsLong());
    }

    /** Counts a connection, which {@link #closed} must follow; false, without counting it, if the address has too many or is blocked. */
    boolean open(final SocketAddress address) {
        final Long key = keyOf(address);
        if (key == null) {
            return true;
        }
        final boolean[] admitted = new boolean[1];
        usages.compute(key, (same, before) -> {
            final Usage now = now(before);
            admitted[0] = now.open < maxConnections && !now.isBlocked();
            return kept(admitted[0] ? now.opened(1) : now);
        });
        return admitted[0];
    }

    void closed(final SocketAddress address) {
        final Long key = keyOf(address);
        if (key != null) {
            usages.compute(key, (same, before) -> kept(now(before).opened(-1)));
            // Evict idle addresses that still had requests in flight when their last connection closed.
            sweep();
        }
    }

    int openCount(final SocketAddress address) {
        final Usage usage = usageOf(address);
        return usage == null ? 0 : usage.open;
    }

    /** What is under way from the address of an open connection. */
    public ClientLoad loadOf(final @Nullable SocketAddress address) {
        final Usage usage = usageOf(address);
        return usage == null ? new ClientLoad() : usage.load;
    }

    /** Counts a failed attempt to log in. */
    public void failed(final SocketAddress address) {
        count(address, 1, 0);
    }

    /**
     * Counts a flood that is as bad as so many failed logins. Other connections of the address stay open, since they
     * may be of others behind one proxy.
     */
    public void flooded(final SocketAddress address, final int weight) {
        count(address, 0, weight);
    }

    private void count(final SocketAddress address, final int failures, final int floods) {
        final Long key = keyOf(address);
        if (key == null) {
            return;
        }
        sweep();
        usages.compute(key, (same, before) -> {
            final Usage now = now(before);
            return new Usage(now.open, now.failures + failures, now.floods + floods, now.windowStartNs, now.load);
        });
    }

    private void sweep() {
        final long nowNs = clock.getAsLong();
        final long lastNs = sweptNs.get();
        if (usages.size() > SWEEP_AT && nowNs - lastNs > SWEEP_GAP_NS && sweptNs.compareAndSet(lastNs, nowNs)) {
            usages.replaceAll((same, usage) -> usage.at(nowNs));
            usages.values().removeIf(Usage::isGone);
        }
    }

    /** Whether an address has failed to log in too often. */
    public boolean isGuessing(final SocketAddress address) {
        final Usage usage = usageOf(address);
        return usage != null && usage.at(clock.getAsLong()).failures >= MAX_FAILURES;
    }

    /** The sum of what {@link #flooded} has counted in the present window. */
    public int floodWeight(final SocketAddress address) {
        final Usage usage = usageOf(address);
        return usage == null ? 0 : usage.at(clock.getAsLong()).floods;
    }

    /** Whether an address gets no new connection for what it has done. */
    public boolean isBlocked(final SocketAddress address) {
        final Usage usage = usageOf(address);
        return usage != null && usage.at(clock.getAsLong()).isBlocked();
    }

    private @Nullable Usage usageOf(final @Nullable SocketAddress address) {
        final Long key = keyOf(address);
        return key == null ? null : usages.get(key);
    }

    private Usage now(final @Nullable Usage before) {
        final long nowNs = clock.getAsLong();
        return before == null ? new Usage(0, 0, 0, nowNs, new ClientLoad()) : before.at(nowNs);
    }

    private static @Nullable Usage kept(final Usage usage) {
        return usage.isGone() ? null : usage;
    }

    /** The address in a number: an IPv4 address, or the network of an IPv6 address. */
    static @Nullable Long keyOf(final @Nullable SocketAddress address) {
        final InetAddress host = address instanceof final InetSocketAddress inet ? inet.getAddress() : null;
        if (host == null) {
            return null;
        }
        final ByteBuffer bytes = ByteBuffer.wrap(host.getAddress());
        return host instanceof Inet6Address ? bytes.getLong() : (long) bytes.getInt();
    }
}
