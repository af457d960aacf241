package io.quorate.load.internal.guard;

import io.quorate.target.ServerSpace;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the readings of the servers leave to one generator. A server that does not answer limits nothing while others do. Not thread-safe. */
final class Room {

    /** After so long, a silent server is taken to be down. */
    static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

    private static final int MARGIN_SHARE = 16;
    private static final long MAX_MARGIN_BYTES = 32 << 20;

    /** The server may be down to its margin when the generator has added {@code fullAtBytes} in all. */
    record Reading(ServerSpace space, long firstFreeBytes, long stepBytes, long fullAtBytes, long atNs) {

        /** Buffers are freed when the load stops, so they may take half of the margin. */
        boolean fits(final long addedBytes, final long bufferBytes) {
            return addedBytes + Math.max(0, bufferBytes - marginOf(firstFreeBytes) / 2) <= fullAtBytes;
        }
    }

    private final Map<String, Reading> readings = new HashMap<>();
    private final int generators;
    private long lastAnswerNs;

    Room(final int generators) {
        this.generators = generators;
    }

    static long marginOf(final long firstFreeBytes) {
        return Math.min(firstFreeBytes / MARGIN_SHARE, MAX_MARGIN_BYTES);
    }

    /** Takes a reading, which reflects at least so many added bytes. Those of one look have the same time. */
    Reading add(final ServerSpace server, final long addedBytes, final long nowNs) {
        final long free = server.freeBytes();
        final Reading last = readings.getOrDefault(server.server(), new Reading(server, free, 0, 0, nowNs));
        final double left = (free - marginOf(last.firstFreeBytes())) / (server.share() * generators);
        // Buffers, and writes that have not ended, make a reading too low. So the highest counts.
        final Reading next = new Reading(
                server,
                last.firstFreeBytes(),
                Math.max(0, last.space().freeBytes() - free),
                Math.max(last.fullAtBytes(), (long) (addedBytes + left)),
                nowNs);
        readings.put(server.server(), next);
        lastAnswerNs = nowNs;
        return next;
    }

    /** Makes the latest reading of each server its first. Nothing may have been added yet. */
    void restart() {
        final List<Reading> last = readings.values().stream()
                .sorted(Comparator.comparingLong(reading -> reading.atNs() - lastAnswerNs))
                .toList();
        readings.clear();
        last.forEach(reading -> add(reading.space(), 0, reading.atNs()));
    }

    List<String> silent(final long nowNs) {
        return readings.values().stream()
                .filter(reading -> nowNs - reading.atNs() > LONGEST_SILENCE.toNanos())
                .map(reading -> reading.space().server())
                .toList();
    }

    /** Of the last look that had an answer. */
    List<Reading> latest() {
        return readings.values().stream()
                .filter(reading -> reading.atNs() == lastAnswerNs)
                .toList();
    }

    @Nullable
    Reading firstToFill(final long nowNs) {
        return nowNs - lastAnswerNs > LONGEST_SILENCE.toNanos()
                ? null
                : latest().stream()
                        .min(Comparator.comparingLong(Reading::fullAtBytes))
                        .orElse(null);
    }

    /** The free space of the fullest server, once the load has added so much since the first look. */
    long after(final double newBytes) {
        return latest().stream()
                .mapToLong(reading ->
                        Math.min(reading.space().freeBytes(), Math.max(marginOf(reading.firstFreeBytes()), (long)
                                        (reading.firstFreeBytes()
                                                - newBytes * reading.space().share())))
                                / generators)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Whether a server keeps the values that are overwritten, as etcd does. Its keys say nothing of its space, so it tells no count. */
    static boolean keepsHistory(final ServerSpace server) {
        return server.keyCount() == ServerSpace.UNKNOWN_KEYS;
    }
}
