package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespReply;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One pass of a sweep: finds expired states on each server, and gives their tombstones to all replicas. */
public final class ExpiredValues {
    /** The format and the expiry. */
    private static final int STATE_START_BYTES = 1 + Long.BYTES;

    private final Placement placement;
    private final List<Server> servers;

    /** Each member's clock. It is read only once, since what had expired by then stays expired. */
    private final Map<String, Long> clocksMs = new HashMap<>();

    /** How many states expire later, by member. */
    private final Map<String, Long> left = new HashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Tombstone(byte[] name, Version version, List<String> replicas) {}

    public ExpiredValues(final Placement placement, final List<Server> servers) {
        this.placement = placement;
        this.servers = servers;
    }

    /** Returns how many keys had an expired value. */
    public long free() throws IOException, InterruptedException {
        for (final Server server : servers) {
            clocksMs.put(
                    server.node().name(),
                    server.link().ask(writer -> writer.command(1).text("TIME"), Session::wallMs));
        }
        long freed = 0;
        for (final Server server : servers) {
            String cursor = StoreFiller.FIRST_PAGE;
            do {
                final StoreFiller.Page page = read(server, cursor);
                final List<Tombstone> tombstones = tombstonesFor(server.node().name(), page.records());
                for (final Server target : servers) {
                    // A server keeps the records of a key that has moved away, so it need not be a replica.
                    store(
                            target,
                            tombstones.stream()
                                    .filter(one -> target == server
                                            || one.replicas()
                                                    .contains(target.node().name()))
                                    .toList());
                }
                freed += tombstones.size();
                cursor = page.cursor();
            } while (!cursor.equals(StoreFiller.FIRST_PAGE));
        }
        return freed;
    }

    /** Tells the servers that no sweep is due any more. */
    public void noteSweep() throws IOException, InterruptedException {
        for (final Server server : servers) {
            server.noteSweep(left.getOrDefault(server.node().name(), 0L));
        }
    }

    private StoreFiller.Page read(final Server server, final String cursor) throws IOException, InterruptedException {
        return server.link()
                .ask(
                        writer -> {
                            MarkerCommands.arguments(
                                            Script.STATES.callOnMarker(writer),
                                            server.marker().requireStore().bytes())
                                    .text(cursor);
                            MarkerCommands.arguments(writer, placement.pattern(RecordNames.STATES))
                                    .number(STATE_START_BYTES);
                        },
                        StoreFiller.Page::read);
    }

    private List<Tombstone> tombstonesFor(final String member, final ByteBuffer states) {
        final List<Tombstone> tombstones = new ArrayList<>();
        while (states.hasRemaining()) {
            final byte[] name = next(states);
            final long expiresAtMs = AtomicStates.expiresAtMs(next(states));
            final Version version = new Version(states.getLong(), states.getLong());
            final List<String> replicas = placement.replicasOf(name);
            if (expiresAtMs <= majorityTimeMs(replicas)) {
                tombstones.add(new Tombstone(name, AtomicStates.afterExpiry(version), replicas));
            } else if (expiresAtMs != AtomicStates.NEVER) {
                left.merge(member, 1L, Long::sum);
            }
        }
        return tombstones;
    }

    static byte[] next(final ByteBuffer page) {
        final byte[] bytes = new byte[page.getInt()];
        page.get(bytes);
        return bytes;
    }

    /** The latest time that the clocks of a majority of these members have reached. */
    public long majorityTimeMs(final List<String> replicas) {
        final long[] sorted = replicas.stream()
                .mapToLong(member -> clocksMs.getOrDefault(member, 0L))
                .sorted()
                .toArray();
        return sorted[(sorted.length - 1) / 2];
    }

    static void store(final Server target, final List<Tombstone> tombstones) throws IOException, InterruptedException {
        if (tombstones.isEmpty()) {
            return;
        }
        final ByteBuffer packed = ByteBuffer.allocate(tombstones.stream()
                .mapToInt(one -> Integer.BYTES + one.name().length + Records.VERSION_BYTES)
                .sum());
        for (final Tombstone one : tombstones) {
            packed.putInt(one.name().length).put(one.name());
            packed.putLong(one.version().timestamp()).putLong(one.version().writerId());
        }
        target.run(Script.TOMBSTONES, RespReply::size, packed.array());
    }
}
