package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a key's state.
 *
 * <p>On a replica it is, big-endian: the format, the expiry, 1 or 0 for whether there is a value, the value's version,
 * the floor, the number of attempts in one byte, the attempts, and the value.
 */
public final class Envelope {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final int VERSION_BYTES = 2 * Long.BYTES;
    private static final int EXPIRY_AT = 1;
    private static final int HAS_VALUE_AT = EXPIRY_AT + Long.BYTES;
    private static final int VERSION_AT = HAS_VALUE_AT + 1;
    private static final int FLOOR_AT = VERSION_AT + VERSION_BYTES;
    private static final int COUNT_AT = FLOOR_AT + VERSION_BYTES;
    private static final int HEADER_BYTES = COUNT_AT + 1;
    private static final byte[] NO_VALUE = {};

    /** A tombstone, or no record, as a read finds it. */
    static final Envelope UNKNOWN = empty(Lineage.KNOWS_NOTHING);

    private final @Nullable Entry entry;
    private final long expiresAtMs;

    /** Null while it is only in {@link #encoded}. A get never needs it. */
    private @Nullable Lineage lineage;

    private byte[] encoded = NO_VALUE;

    public Envelope(final @Nullable Entry entry, final Lineage lineage, final long expiresAtMs) {
        this.entry = entry;
        this.lineage = lineage;
        this.expiresAtMs = expiresAtMs;
    }

    private Envelope(final @Nullable Entry entry, final byte[] encoded, final long expiresAtMs) {
        this.entry = entry;
        this.encoded = encoded;
        this.expiresAtMs = expiresAtMs;
    }

    /** The value, or null. A delete writes an envelope without one, since a tombstone cannot hold a lineage. */
    public @Nullable Entry entry() {
        return entry;
    }

    /** When replicas may replace the state by a tombstone. */
    public long expiresAtMs() {
        return expiresAtMs;
    }

    /** Which attempts the state was built from. */
    public Lineage lineage() {
        Lineage known = lineage;
        if (known == null) {
            known = new Lineage(decodeAttempts(), versionAt(encoded, FLOOR_AT, Version.NONE));
            lineage = known;
        }
        return known;
    }

    private List<Version> decodeAttempts() {
        final Version likely = entry == null ? Version.NONE : entry.version();
        final int count = Byte.toUnsignedInt(encoded[COUNT_AT]);
        if (count == 1) {
            return List.of(versionAt(encoded, attemptAt(0), likely));
        }
        final List<Version> attempts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            attempts.add(versionAt(encoded, attemptAt(i), likely));
        }
        return attempts;
    }

    /** The state of a key whose record is a tombstone, or absent. */
    static Envelope empty(final Version floor) {
        return new Envelope(null, new Lineage(List.of(), floor), AtomicStates.NEVER);
    }

    public byte[] encode() {
        final List<Version> attempts = lineage().attempts();
        final byte[] out = withoutLineage(entry, expiresAtMs, attempts.size());
        put(lineage().floor(), out, FLOOR_AT);
        for (int i = 0; i < attempts.size(); i++) {
            put(attempts.get(i), out, attemptAt(i));
        }
        return out;
    }

    /** The bytes of a state whose lineage lists only this entry. Its floor is so many steps below that. */
    static byte[] encodeAlone(final Entry entry, final int steps) {
        final byte[] out = withoutLineage(entry, entry.expiresAtMs(), 1);
        LONG.set(out, FLOOR_AT, entry.version().timestamp());
        LONG.set(out, FLOOR_AT + Long.BYTES, entry.version().writerId() - steps);
        put(entry.version(), out, attemptAt(0));
        return out;
    }

    private static byte[] withoutLineage(final @Nullable Entry entry, final long expiresAtMs, final int attemptCount) {
        final byte[] value = entry == null ? NO_VALUE : entry.value();
        final byte[] out = new byte[attemptAt(attemptCount) + value.length];
        out[0] = AtomicStates.FORMAT;
        LONG.set(out, EXPIRY_AT, expiresAtMs);
        out[HAS_VALUE_AT] = (byte) (entry == null ? 0 : 1);
        put(entry == null ? Version.NONE : entry.version(), out, VERSION_AT);
        out[COUNT_AT] = (byte) attemptCount;
        System.arraycopy(value, 0, out, out.length - value.length, value.length);
        return out;
    }

    /** Returns null if the bytes are no envelope of this format. They must not change afterwards. */
    public static @Nullable Envelope decode(final byte[] bytes) {
        return decode(bytes, Version.NONE);
    }

    /** {@code stored} is the record's version. Mostly it is the value's too, and saves a copy. */
    static @Nullable Envelope decode(final byte[] bytes, final Version stored) {
        if (bytes.length < HEADER_BYTES || bytes[0] != AtomicStates.FORMAT) {
            return null;
        }
        final long expiresAtMs = (long) LONG.get(bytes, EXPIRY_AT);
        final byte hasValue = bytes[HAS_VALUE_AT];
        final int count = Byte.toUnsignedInt(bytes[COUNT_AT]);
        final int valueLength = bytes.length - attemptAt(count);
        if (count > Lineage.MAX_ATTEMPTS
                || valueLength < 0
                || !(hasValue == 1 || (hasValue == 0 && valueLength == 0))) {
            return null;
        }
        final Entry entry = hasValue == 0
                ? null
                : new Entry(
                        Arrays.copyOfRange(bytes, attemptAt(count), bytes.length),
                        versionAt(bytes, VERSION_AT, stored),
                        expiresAtMs);
        return new Envelope(entry, bytes, expiresAtMs);
    }

    private static int attemptAt(final int index) {
        return HEADER_BYTES + index * VERSION_BYTES;
    }

    private static void put(final Version version, final byte[] out, final int at) {
        LONG.set(out, at, version.timestamp());
        LONG.set(out, at + Long.BYTES, version.writerId());
    }

    private static Version versionAt(final byte[] bytes, final int at, final Version likely) {
        final long timestamp = (long) LONG.get(bytes, at);
        final long writerId = (long) LONG.get(bytes, at + Long.BYTES);
        return timestamp == likely.timestamp() && writerId == likely.writerId()
                ? likely
                : new Version(timestamp, writerId);
    }
}
