package io.quorate.transport.internal.fields;

import io.quorate.ring.KeyHash;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import io.quorate.version.Versions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Steps through the records that a {@link PageWriter} has packed. It checks the page as it goes, since that comes from a peer.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Errors.</b> {@link IllegalArgumentException} for a malformed page.
 */
public final class PageCursor {
    private final byte[] bytes;
    private final ByteBuffer in;
    private final KeyHash hash;
    private int flags;
    private long timestamp;
    private long writerId;
    private long token;
    private int nameAt;
    private int nameLength = -1;
    private int valueLength;
    private boolean isAtomic;

    /** It stands before the first record. */
    public PageCursor(final byte[] records, final KeyHash hash) {
        this.bytes = records;
        this.in = ByteBuffer.wrap(records).order(ByteOrder.LITTLE_ENDIAN);
        this.hash = hash;
    }

    /** False at the end. */
    public boolean next() {
        if (!in.hasRemaining()) {
            return false;
        }
        require(in.remaining() >= PageWriter.HEADER_BYTES);
        flags = in.get();
        timestamp = in.getLong();
        writerId = in.getLong();
        final int length = in.getInt();
        valueLength = in.getInt();
        final int at = in.position();
        require(length >= 0 && length <= in.remaining() && valueLength >= 0);
        final long next = hash.hash(bytes, at, length);
        require(nameLength < 0 || comparePlace(next, bytes, at, length) < 0);
        token = next;
        nameAt = at;
        nameLength = length;
        isAtomic = AtomicNames.isReserved(bytes, at, length);
        final long end = (long) valueAt() + (hasValue() ? valueLength : 0);
        require(end <= bytes.length);
        in.position((int) end);
        return true;
    }

    private static void require(final boolean isWellFormed) {
        if (!isWellFormed) {
            throw new IllegalArgumentException("a page of a scan is malformed, or its keys are placed by another hash");
        }
    }

    /** Compares the places of two records. */
    public int comparePlace(final PageCursor other) {
        return comparePlace(other.token, other.bytes, other.nameAt, other.nameLength);
    }

    private int comparePlace(final long otherToken, final byte[] other, final int at, final int length) {
        return token != otherToken
                ? Long.compareUnsigned(token, otherToken)
                : Arrays.compareUnsigned(bytes, nameAt, nameAt + nameLength, other, at, at + length);
    }

    /** Compares the versions of two records. */
    public int compareVersionTo(final PageCursor other) {
        return Versions.compare(timestamp, writerId, other.timestamp, other.writerId);
    }

    public long token() {
        return token;
    }

    public boolean isAtomic() {
        return isAtomic;
    }

    /** Whether the key has a value, be it in the page or not. */
    public boolean isLive() {
        return (flags & PageWriter.LIVE) != 0;
    }

    public boolean hasValue() {
        return (flags & PageWriter.INLINE) != 0;
    }

    /** Whether the replica has no promise above this state of an atomic key. */
    public boolean isSettled() {
        return (flags & PageWriter.SETTLED) != 0;
    }

    /** Whether only a get can tell that the key is no lease. A replica need not mark the others. */
    public boolean mayBeLease() {
        return (flags & PageWriter.NO_LEASE) == 0
                && expiresAtMs() != AtomicStates.NEVER
                && valueLength <= LeaseShape.MAX_BYTES
                && (!hasValue() || LeaseShape.beginsLikeALease(in, valueAt(), valueLength));
    }

    public byte[] key() {
        return Arrays.copyOfRange(bytes, nameAt, nameAt + nameLength - (isAtomic ? AtomicNames.SUFFIX_BYTES : 0));
    }

    public int valueLength() {
        return valueLength;
    }

    /** Null unless the page has it. */
    public byte @Nullable [] value() {
        return hasValue() ? Arrays.copyOfRange(bytes, valueAt(), valueAt() + valueLength) : null;
    }

    /** Of a live key, as a get reports it. A state may have been written again under a later ballot. */
    public Version valueVersion() {
        final int at = nameAt + nameLength;
        return isAtomic ? new Version(in.getLong(at), in.getLong(at + Long.BYTES)) : new Version(timestamp, writerId);
    }

    public long expiresAtMs() {
        return isAtomic && isLive() ? in.getLong(nameAt + nameLength + 2 * Long.BYTES) : AtomicStates.NEVER;
    }

    private int valueAt() {
        return nameAt + nameLength + (isAtomic && isLive() ? PageWriter.ATOMIC_BYTES : 0);
    }
}
