package io.quorate.transport.internal.fields;

import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Packs the wanted records of a replica into a page of a scan. A page ends between two tokens, so that its end is a place on the ring, and no key.
 * {@code proto/STREAM.md} has the layout.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class PageWriter {
    /** The key has a value. */
    static final int LIVE = 1;

    /** The page has that value. */
    static final int INLINE = 2;

    /** Of an atomic key: its replica has no promise above the state, and the state is readable. */
    static final int SETTLED = 4;

    /** Of an atomic key: its value does not begin like that of a lease. */
    static final int NO_LEASE = 8;

    /** Flags, version, and the lengths of name and value. */
    static final int HEADER_BYTES = 1 + 2 * Long.BYTES + 2 * Integer.BYTES;

    /** The version and the expiry of an atomic key's value. */
    static final int ATOMIC_BYTES = 3 * Long.BYTES;

    /** A larger share of a page is left to a get, which takes it from one replica only. */
    private static final int PAGES_PER_INLINE_VALUE = 4;

    private static final int FIRST_BYTES = 4 << 10;

    /** A readable state in the page. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record State(byte[] key, long timestamp, long writerId, int at) {}

    private final byte[] prefix;
    private final PageTerms terms;
    private final List<State> states = new ArrayList<>();
    private ByteBuffer out = ByteBuffer.allocate(FIRST_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private long reach;
    private long token;

    /** Where the records of {@link #token} begin. */
    private int tokenAt;

    public PageWriter(final byte[] prefix, final PageTerms terms) {
        this.prefix = prefix;
        this.terms = terms;
        this.reach = terms.lastToken();
    }

    /**
     * Takes the next record of the range, if it is wanted.
     *
     * @return false if the page is full, and has ended before this record's token
     * @throws IllegalArgumentException if not even the names of the first token fit
     */
    public boolean add(final long newToken, final byte[] name, final ReplicaReply record) {
        if (!wants(name)) {
            return true;
        }
        if (newToken != token) {
            token = newToken;
            tokenAt = out.position();
        }
        final boolean isAtomic = AtomicNames.isState(name);
        final boolean isValue = record.result() == ReplicaReply.VALUE;
        final byte[] state =
                new byte[isAtomic && isValue ? Math.min(record.valueLength(), AtomicStates.MAX_OVERHEAD_BYTES) : 0];
        if (state.length > 0) {
            record.bytes().get(record.valueOffset(), state);
        }
        final int skipped = isAtomic ? state.length - AtomicStates.valueLength(state) : 0;
        final boolean isLive = isValue && (!isAtomic || AtomicStates.valueLength(state) >= 0);
        final int valueLength = isLive ? record.valueLength() - skipped : 0;
        final int bareBytes = HEADER_BYTES + name.length + (isAtomic && isLive ? ATOMIC_BYTES : 0);
        final int left = terms.maxBytes() - out.position();
        boolean isInline =
                isLive && terms.wants(PageTerms.VALUES) && valueLength <= terms.maxBytes() / PAGES_PER_INLINE_VALUE;
        if (bareBytes + (isInline ? valueLength : 0) > left) {
            if (tokenAt > 0) {
                endBefore(token);
                return false;
            }
            if (bareBytes > left) {
                throw new IllegalArgumentException(
                        "a key, with those that have the same hash, does not fit into a page of " + terms.maxBytes()
                                + " bytes: delete it, or scan by the direct transport");
            }
            isInline = false;
        }
        reserve(bareBytes + (isInline ? valueLength : 0));
        if (isAtomic && (!isValue || AtomicStates.isReadable(state))) {
            states.add(new State(AtomicNames.keyOf(name), record.timestamp(), record.writerId(), out.position()));
        }
        final boolean isNoLease = isAtomic
                && isLive
                && !LeaseShape.beginsLikeALease(record.bytes(), record.valueOffset() + skipped, valueLength);
        out.put((byte) ((isLive ? LIVE : 0) | (isInline ? INLINE : 0) | (isNoLease ? NO_LEASE : 0)));
        out.putLong(record.timestamp())
                .putLong(record.writerId())
                .putInt(name.length)
                .putInt(valueLength)
                .put(name);
        if (isAtomic && isLive) {
            out.putLong(AtomicStates.valueTimestamp(state))
                    .putLong(AtomicStates.valueWriterId(state))
                    .putLong(AtomicStates.expiresAtMs(state));
        }
        if (isInline && valueLength > 0) {
            out.put(out.position(), record.bytes(), record.valueOffset() + skipped, valueLength);
            out.position(out.position() + valueLength);
        }
        return true;
    }

    private boolean wants(final byte[] name) {
        return PageTerms.isWanted(name, prefix, terms.wants());
    }

    /** Ends the page before a token that is above its first, and not below that of the last record. */
    public void endBefore(final long nextToken) {
        reach = nextToken - 1;
        if (nextToken == token) {
            out.position(tokenAt);
            states.removeIf(state -> state.at >= tokenAt);
        }
    }

    /** None counts as settled until it is marked so. */
    public List<State> states() {
        return states;
    }

    public void markSettled(final State state) {
        out.put(state.at, (byte) (out.get(state.at) | SETTLED));
    }

    /** The last token that the page covers. */
    public long reach() {
        return reach;
    }

    public ByteBuffer records() {
        return out.slice(0, out.position());
    }

    private void reserve(final int bytes) {
        if (out.remaining() < bytes) {
            final int capacity = Math.min(terms.maxBytes(), Math.max(out.position() + bytes, 4 * out.capacity()));
            out = ByteBuffer.allocate(capacity).order(ByteOrder.LITTLE_ENDIAN).put(out.flip());
        }
    }
}
