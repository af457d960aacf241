package io.quorate.transport.redis.internal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;

/**
 * How far a member's store had come when somebody last looked. On a server, big-endian:
 *
 * <pre>
 *  u16 length, member name   i64 epoch   i64 count   i64 tag   i64 process
 * </pre>
 *
 * @param member the member's name
 * @param epoch the store's ring epoch; a store that replaces another one has a higher one
 * @param count the store's {@link Marks#count()}
 * @param tag the store's {@link StoreId#tag()}
 * @param process the server's process that made the last mark
 */
record Sighting(String member, long epoch, long count, long tag, long process) {
    private static final int FIXED_BYTES = Short.BYTES + 4 * Long.BYTES;

    static Sighting read(final ByteBuffer in) {
        final byte[] name = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(name);
        return new Sighting(
                new String(name, StandardCharsets.US_ASCII), in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    static byte[] encode(final Collection<Sighting> sightings) {
        final ByteBuffer out = ByteBuffer.allocate(sightings.stream()
                .mapToInt(one -> FIXED_BYTES + one.member.length())
                .sum());
        for (final Sighting one : sightings) {
            out.putShort((short) one.member.length()).put(one.member.getBytes(StandardCharsets.US_ASCII));
            out.putLong(one.epoch).putLong(one.count).putLong(one.tag).putLong(one.process);
        }
        return out.array();
    }

    /** The order in which {@code marks.lua} keeps one sighting of each member. */
    boolean isLaterThan(final Sighting other) {
        return epoch == other.epoch ? count > other.count : epoch > other.epoch;
    }

    /** The same store once it has a ring of this epoch. */
    Sighting inEpoch(final long newEpoch) {
        return new Sighting(member, newEpoch, count, tag, process);
    }
}
