package io.quorate.transport.redis.internal;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How far a store has come, and what it remembers of the others. An old copy of a server's files has the same identity as the real ones, but
 * fewer marks than the others have seen. On a server, big-endian:
 *
 * <pre>
 *  u8 format 1   i64 tag of the store   i64 process   i64 countAtStart   i64 count   u8 vouched   a {@link Sighting} for each other member
 * </pre>
 *
 * @param process the server's process that made the last mark
 * @param countAtStart the count with which that process started
 * @param count grows whenever a client connects, and every second in which a client writes
 * @param vouched whether all other members were asked about that process, and knew nothing against it
 * @param others the latest sighting of each other member, by name
 */
record Marks(long process, long countAtStart, long count, boolean vouched, Map<String, Sighting> others) {
    private static final byte FORMAT = 1;

    /** What the marks of a store begin with. */
    static byte[] start(final StoreId store) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(FORMAT)
                .putLong(store.tag())
                .array();
    }

    /** Reads the marks of a store; null if there are none, or they were left behind by another store. */
    static @Nullable Marks read(final ByteBuffer in, final @Nullable StoreId store) {
        if (store == null || !in.hasRemaining()) {
            return null;
        }
        if (in.get() != FORMAT) {
            throw new IllegalArgumentException(Marker.LATER_RELEASE);
        }
        try {
            if (in.getLong() != store.tag()) {
                return null;
            }
            final long process = in.getLong();
            final long countAtStart = in.getLong();
            final long count = in.getLong();
            final boolean vouched = in.get() != 0;
            final Map<String, Sighting> others = new HashMap<>();
            while (in.hasRemaining()) {
                final Sighting sighting = Sighting.read(in);
                others.put(sighting.member(), sighting);
            }
            return new Marks(process, countAtStart, count, vouched, others);
        } catch (final BufferUnderflowException e) {
            throw new IllegalArgumentException(Marker.FOREIGN, e);
        }
    }

    /** The count that the files had from which a process started. */
    long countAtStartOf(final long runningProcess) {
        return process == runningProcess ? countAtStart : count;
    }
}
