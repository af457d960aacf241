package io.quorate.node.internal.message;

import io.quorate.node.NodeConfig;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A node's answer to a {@link PeerCall}.
 *
 * @param self the node's own store
 * @param standing whether the node votes
 * @param isNew whether its store has never had data or a vote
 * @param hasVoted whether its store has voted and, as far as it knows, lost nothing since; it is then a witness of
 *     later stores
 * @param remembered the store that the node remembered for the caller's member before the call, or null
 * @param knowsAsker whether the node regards the caller's store as the current one of that member, and so refuses
 *     earlier roster numbers
 * @param stores the stores of other members that the node remembers; empty with a page
 * @param ringEpoch the epoch of the ring that the node serves
 * @param isHelp whether the node has served the request. It must vote, know the caller's store and serve the caller's
 *     ring. It reports on single keys only while it pulls nothing itself
 * @param entries the page
 * @param next start of the next page, or null at the end of the range
 * @param checksum {@link #checksumOf} the entries, computed where they were read
 * @param equalParts a bit for each of the {@link PeerCall#digests} that is equal at this node. For a {@link PurgeStep#CONFIRM}
 *     without keys, 1 if it holds only keys for which it is a replica
 * @param tombstoneGraceMs as in the node's {@link NodeConfig}
 * @param isDamaged whether the records from the start of the page to {@code next} are unreadable, and so missing
 * @param fingerprint that of the ring that the node serves; null from a release that does not send it
 * @param history the history of its store; null from a release that has none
 * @param wallMs its wall clock, in milliseconds since 1970; 0 from a release that does not send it
 * @param atomicHorizonMs the age from which it lets dead atomic keys be purged, in milliseconds, or
 *     {@link NodeConfig#KEEP_TOMBSTONES}; 0 from a release that knows no {@link PurgeStep}
 * @param partDigests null unless the node has understood the {@link PeerCall#ranges}; otherwise the digests of their first parts, if the call
 *     asks for them
 * @param rememberedMark the highest {@link PeerCall#writeMark} that the node has heard from {@code remembered}; 0 if none
 * @param members the names of the members of its ring; empty with a page, and from a release that does not send them
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PeerAnswer(
        StoreRecord self,
        Standing standing,
        boolean isNew,
        boolean hasVoted,
        @Nullable StoreRecord remembered,
        boolean knowsAsker,
        List<StoreRecord> stores,
        long ringEpoch,
        boolean isHelp,
        List<PeerEntry> entries,
        byte @Nullable [] next,
        int checksum,
        long equalParts,
        long tombstoneGraceMs,
        boolean isDamaged,
        @Nullable String fingerprint,
        @Nullable ClusterHistory history,
        long wallMs,
        long atomicHorizonMs,
        long @Nullable [] partDigests,
        long rememberedMark,
        List<String> members) {
    private static final int FIXED_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES + 1;

    /**
     * Creates an answer that is none to a {@link RangeQuery}.
     *
     * @param self as above
     * @param standing as above
     * @param isNew as above
     * @param hasVoted as above
     * @param remembered as above
     * @param knowsAsker as above
     * @param stores as above
     * @param ringEpoch as above
     * @param isHelp as above
     * @param entries as above
     * @param next as above
     * @param checksum as above
     * @param equalParts as above
     * @param tombstoneGraceMs as above
     * @param isDamaged as above
     * @param fingerprint as above
     * @param history as above
     * @param wallMs as above
     * @param atomicHorizonMs as above
     */
    public PeerAnswer(
            final StoreRecord self,
            final Standing standing,
            final boolean isNew,
            final boolean hasVoted,
            final @Nullable StoreRecord remembered,
            final boolean knowsAsker,
            final List<StoreRecord> stores,
            final long ringEpoch,
            final boolean isHelp,
            final List<PeerEntry> entries,
            final byte @Nullable [] next,
            final int checksum,
            final long equalParts,
            final long tombstoneGraceMs,
            final boolean isDamaged,
            final @Nullable String fingerprint,
            final @Nullable ClusterHistory history,
            final long wallMs,
            final long atomicHorizonMs) {
        this(
                self,
                standing,
                isNew,
                hasVoted,
                remembered,
                knowsAsker,
                stores,
                ringEpoch,
                isHelp,
                entries,
                next,
                checksum,
                equalParts,
                tombstoneGraceMs,
                isDamaged,
                fingerprint,
                history,
                wallMs,
                atomicHorizonMs,
                null,
                0,
                List.of());
    }

    /**
     * Creates the answer of a node that has no horizon for atomic keys.
     *
     * @param self as above
     * @param standing as above
     * @param isNew as above
     * @param hasVoted as above
     * @param remembered as above
     * @param knowsAsker as above
     * @param stores as above
     * @param ringEpoch as above
     * @param isHelp as above
     * @param entries as above
     * @param next as above
     * @param checksum as above
     * @param equalParts as above
     * @param tombstoneGraceMs as above
     * @param isDamaged as above
     * @param fingerprint as above
     * @param history as above
     * @param wallMs as above
     */
    public PeerAnswer(
            final StoreRecord self,
            final Standing standing,
            final boolean isNew,
            final boolean hasVoted,
            final @Nullable StoreRecord remembered,
            final boolean knowsAsker,
            final List<StoreRecord> stores,
            final long ringEpoch,
            final boolean isHelp,
            final List<PeerEntry> entries,
            final byte @Nullable [] next,
            final int checksum,
            final long equalParts,
            final long tombstoneGraceMs,
            final boolean isDamaged,
            final @Nullable String fingerprint,
            final @Nullable ClusterHistory history,
            final long wallMs) {
        this(
                self,
                standing,
                isNew,
                hasVoted,
                remembered,
                knowsAsker,
                stores,
                ringEpoch,
                isHelp,
                entries,
                next,
                checksum,
                equalParts,
                tombstoneGraceMs,
                isDamaged,
                fingerprint,
                history,
                wallMs,
                0);
    }

    /**
     * Creates the answer of a node that knows no history.
     *
     * @param self as above
     * @param standing as above
     * @param isNew as above
     * @param hasVoted as above
     * @param remembered as above
     * @param knowsAsker as above
     * @param stores as above
     * @param ringEpoch as above
     * @param isHelp as above
     * @param entries as above
     * @param next as above
     * @param checksum as above
     * @param equalParts as above
     * @param tombstoneGraceMs as above
     */
    public PeerAnswer(
            final StoreRecord self,
            final Standing standing,
            final boolean isNew,
            final boolean hasVoted,
            final @Nullable StoreRecord remembered,
            final boolean knowsAsker,
            final List<StoreRecord> stores,
            final long ringEpoch,
            final boolean isHelp,
            final List<PeerEntry> entries,
            final byte @Nullable [] next,
            final int checksum,
            final long equalParts,
            final long tombstoneGraceMs) {
        this(
                self,
                standing,
                isNew,
                hasVoted,
                remembered,
                knowsAsker,
                stores,
                ringEpoch,
                isHelp,
                entries,
                next,
                checksum,
                equalParts,
                tombstoneGraceMs,
                false,
                null,
                null,
                0);
    }

    /** {@return the name of the member that answers} */
    public String member() {
        return self.member();
    }

    /** {@return whether the member votes} */
    public boolean votes() {
        return standing == Standing.VOTES;
    }

    /** {@return whether the member has served the request; the same as {@link #isHelp()}} */
    public boolean isServed() {
        return isHelp;
    }

    /**
     * A checksum of everything in a page.
     *
     * @param entries the page
     * @return its CRC-32C
     */
    public static int checksumOf(final List<PeerEntry> entries) {
        final CRC32C crc = new CRC32C();
        final ByteBuffer fixed = ByteBuffer.allocate(FIXED_BYTES);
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
