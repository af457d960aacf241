package io.quorate.ring;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The part of a {@link RingStateCodec} that is about stores. */
final class RosterCodec {
    private static final Standing[] STANDINGS = Standing.values();
    private static final int TEXT_LENGTH_BYTES = Short.BYTES;
    private static final int HEADER_BYTES = Integer.BYTES + Byte.BYTES + TEXT_LENGTH_BYTES + Long.BYTES + Integer.BYTES;
    private static final int RECORD_BYTES = TEXT_LENGTH_BYTES + 4 * Long.BYTES + Integer.BYTES;

    private RosterCodec() {}

    static int encodedLength(final Roster roster) {
        int length = HEADER_BYTES + roster.progress().length();
        for (final StoreRecord store : roster.stores()) {
            length += RECORD_BYTES + store.member().length();
        }
        return length;
    }

    static void encode(final Roster roster, final ByteBuffer out) {
        out.putInt(roster.number()).put((byte) roster.standing().ordinal());
        RingStateCodec.putText(out, "progress", roster.progress(), Roster.MAX_PROGRESS_CHARS);
        out.putLong(roster.completeEpoch()).putInt(roster.stores().size());
        for (final StoreRecord store : roster.stores()) {
            RingStateCodec.putText(out, "member", store.member(), NodeDescriptor.MAX_TEXT_BYTES);
            out.putLong(store.high()).putLong(store.low()).putInt(store.generation());
            out.putLong(store.startCount()).putLong(store.start());
        }
    }

    /** Throws an {@link IllegalArgumentException} if the bytes are not a roster. */
    static Roster decode(final ByteBuffer in) {
        RingStateCodec.require(in, HEADER_BYTES);
        final int number = in.getInt();
        final int standing = in.get();
        if (standing < 0 || standing >= STANDINGS.length) {
            throw RingStateCodec.malformed("node state " + standing + " is unknown", null);
        }
        final String progress = RingStateCodec.getText(in, Roster.MAX_PROGRESS_CHARS);
        RingStateCodec.require(in, Long.BYTES + Integer.BYTES);
        final long completeEpoch = in.getLong();
        final int count = in.getInt();
        // Limit the list before allocating it: every record needs at least this many bytes.
        if (count < 0 || count > in.remaining() / RECORD_BYTES) {
            throw RingStateCodec.malformed(
                    "it claims " + count + " stores, " + in.remaining() + " bytes are left", null);
        }
        final List<StoreRecord> stores = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            final String member = RingStateCodec.getText(in, NodeDescriptor.MAX_TEXT_BYTES);
            RingStateCodec.require(in, RECORD_BYTES - TEXT_LENGTH_BYTES);
            stores.add(new StoreRecord(member, in.getLong(), in.getLong(), in.getInt(), in.getLong(), in.getLong()));
        }
        return new Roster(number, STANDINGS[standing], progress, completeEpoch, stores);
    }
}
