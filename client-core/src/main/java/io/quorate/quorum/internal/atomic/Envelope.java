package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a key's state.
 *
 * <p>On a replica it is, big-endian: the format, the expiry, 1 or 0 for whether there is a value, the value's version,
 * the floor, the number of attempts in one byte, the attempts, and the value.
 *
 * @param entry the value, or null. A delete writes an envelope without one, since a tombstone cannot hold a lineage
 * @param lineage which attempts the state was built from
 * @param expiresAtMs when replicas may replace the state by a tombstone
 */
public record Envelope(@Nullable Entry entry, Lineage lineage, long expiresAtMs) {

    private static final int VERSION_BYTES = 2 * Long.BYTES;
    private static final int HEADER_BYTES = 3 + Long.BYTES + 2 * VERSION_BYTES;
    private static final byte[] NO_VALUE = {};

    /** The state of a key whose record is a tombstone, or absent. */
    static Envelope empty(final Version floor) {
        return new Envelope(null, new Lineage(List.of(), floor), AtomicStates.NEVER);
    }

    public byte[] encode() {
        final byte[] value = entry == null ? NO_VALUE : entry.value();
        final List<Version> attempts = lineage.attempts();
        final ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + attempts.size() * VERSION_BYTES + value.length);
        out.put(AtomicStates.FORMAT).putLong(expiresAtMs).put((byte) (entry == null ? 0 : 1));
        put(entry == null ? Version.NONE : entry.version(), out);
        put(lineage.floor(), out);
        out.put((byte) attempts.size());
        for (final Version attempt : attempts) {
            put(attempt, out);
        }
        return out.put(value).array();
    }

    /** Returns null if the bytes are no envelope of this format. */
    public static @Nullable Envelope decode(final byte[] bytes) {
        if (bytes.length < HEADER_BYTES || bytes[0] != AtomicStates.FORMAT) {
            return null;
        }
        final ByteBuffer in = ByteBuffer.wrap(bytes).position(1);
        final long expiresAtMs = in.getLong();
        final byte hasValue = in.get();
        final Version version = versionOf(in);
        final Version floor = versionOf(in);
        final int count = Byte.toUnsignedInt(in.get());
        final int valueLength = in.remaining() - count * VERSION_BYTES;
        if (count > Lineage.MAX_ATTEMPTS
                || valueLength < 0
                || !(hasValue == 1 || (hasValue == 0 && valueLength == 0))) {
            return null;
        }
        final List<Version> attempts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            attempts.add(versionOf(in));
        }
        final byte[] value = Arrays.copyOfRange(bytes, in.position(), bytes.length);
        final Entry entry = hasValue == 0 ? null : new Entry(value, version, expiresAtMs);
        return new Envelope(entry, new Lineage(attempts, floor), expiresAtMs);
    }

    private static void put(final Version version, final ByteBuffer out) {
        out.putLong(version.timestamp()).putLong(version.writerId());
    }

    private static Version versionOf(final ByteBuffer in) {
        return new Version(in.getLong(), in.getLong());
    }
}
