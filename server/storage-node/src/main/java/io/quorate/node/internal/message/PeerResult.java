package io.quorate.node.internal.message;

import io.quorate.ring.StoreRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** What has come of a request to a peer. Each kind of request has one kind of result, unless it is {@link Refused}. */
public sealed interface PeerResult {

    /**
     * To serve a request, a node must vote, know the caller's store and serve the caller's ring. It reports on single keys only while it
     * pulls nothing itself.
     */
    record Refused() implements PeerResult {}

    /** Of a request that only changes records. */
    record Done() implements PeerResult {}

    /**
     * Of a handshake or a fence, which no node refuses.
     *
     * @param stores the stores of other members that the node remembers
     * @param members the names of the members of its ring
     */
    record Known(List<StoreRecord> stores, List<String> members) implements PeerResult {}

    /** Of a comparison: a bit for each of the caller's digests that is equal at this node. */
    record EqualParts(long bits) implements PeerResult {}

    /** Of a {@link RangeQuery} for digests: those of the first parts. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Digests(long[] ofParts) implements PeerResult {}

    /** Of the question whether the node holds keys for which it is no replica. */
    record Strays(boolean areNone) implements PeerResult {}

    /** A result with records. Their checksum is computed where they were read. */
    sealed interface Records extends PeerResult {
        List<PeerEntry> entries();

        int checksum();

        default boolean isIntact() {
            return checksumOf(entries()) == checksum();
        }
    }

    /**
     * The first records of a range.
     *
     * @param next start of the next page, or null at the end of the range
     * @param isDamaged whether the records from the start of the page to {@code next} are unreadable, and so missing
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Page(List<PeerEntry> entries, int checksum, byte @Nullable [] next, boolean isDamaged) implements Records {
        public static final Page EMPTY = new Page(List.of(), checksumOf(List.of()), null, false);
    }

    /** The versions that the node holds of single keys. */
    record Held(List<PeerEntry> entries, int checksum) implements Records {}

    /**
     * Like {@link Held}, of a store that may have no vote.
     *
     * @param floor the ballot up to which it holds every accept that it has acknowledged, or its successor
     */
    record HeldInCopy(List<PeerEntry> entries, int checksum, long floor) implements Records {}

    /** The CRC-32C of everything in these records. */
    static int checksumOf(final List<PeerEntry> entries) {
        final CRC32C crc = new CRC32C();
        final ByteBuffer fixed = ByteBuffer.allocate(2 * Long.BYTES + 2 * Integer.BYTES + 1);
        for (final PeerEntry entry : entries) {
            fixed.clear();
            fixed.putLong(entry.timestamp()).putLong(entry.writerId());
            fixed.putInt(entry.key().length).putInt(entry.value().length).put((byte) (entry.tombstone() ? 1 : 0));
            crc.update(fixed.array());
            crc.update(entry.key());
            crc.update(entry.value());
        }
        return (int) crc.getValue();
    }
}
