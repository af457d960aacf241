package io.quorate.transport.redis.internal;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The wall clocks of a transport's servers. One that is ahead of all others gets no version that those would refuse. Otherwise a client on
 * its machine could plant one.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ServerClocks {

    /** Of two clocks that differ, either may be wrong. */
    private static final int MIN_SERVERS = 3;

    /** By address: the server's wall clock minus this process's monotonic clock. */
    private final Map<String, Long> offsetsMs = new HashMap<>();

    private volatile long secondHighestMs = Long.MAX_VALUE;

    /** The clock of one connection's server. */
    final class ServerClock {

        private final String address;
        private volatile long offsetMs;

        private ServerClock(final String address) {
            this.address = address;
        }

        void set(final long wallMs) {
            offsetMs = wallMs - monotonicMs();
            heard(address, offsetMs);
        }

        long wallMs() {
            return offsetMs + monotonicMs();
        }

        /** The time against which versions are checked. */
        long trustedMs() {
            return Math.min(offsetMs, secondHighestMs) + monotonicMs();
        }
    }

    ServerClock newClock(final String address, final long wallMs) {
        final ServerClock clock = new ServerClock(address);
        clock.set(wallMs);
        return clock;
    }

    private synchronized void heard(final String address, final long offsetMs) {
        offsetsMs.put(address, offsetMs);
        if (offsetsMs.size() >= MIN_SERVERS) {
            secondHighestMs = offsetsMs.values().stream()
                    .sorted(Comparator.reverseOrder())
                    .skip(1)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static long monotonicMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
