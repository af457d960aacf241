package io.quorate.load.guest;

import io.quorate.target.ServerSpace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The free space of the fullest server. One that does not answer is taken to have stored all that was written meanwhile. Not thread-safe. */
final class Room {

    /** After so long, a silent server is taken to be down, and holds nothing back. */
    static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

    /** The server is full when the command has written {@code fullAtBytes} in all. */
    private record Reading(long fullAtBytes, long freeBytes, long atNs) {}

    private final Map<String, Reading> readings = new HashMap<>();
    private long withoutReadings = Long.MAX_VALUE;

    /** Takes a reading, which reflects so many written bytes. */
    void add(final ServerSpace server, final long writtenBytes, final long nowNs) {
        final long free = Math.min(server.freeBytes(), Long.MAX_VALUE / 2);
        readings.put(server.server(), new Reading(writtenBytes + free, free, nowNs));
    }

    /** Returns the servers that no longer count. */
    List<String> dropSilent(final long nowNs) {
        final List<String> silent = new ArrayList<>();
        readings.forEach((server, reading) -> {
            if (nowNs - reading.atNs() > LONGEST_SILENCE.toNanos()) {
                silent.add(server);
                withoutReadings = reading.freeBytes();
            }
        });
        silent.forEach(readings::remove);
        return silent;
    }

    long after(final long writtenBytes) {
        return readings.values().stream()
                .mapToLong(reading -> Math.max(0, reading.fullAtBytes() - writtenBytes))
                .min()
                .orElse(withoutReadings);
    }
}
