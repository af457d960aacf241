package io.quorate.transport.internal.fields;

import io.quorate.ring.KeyHash;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** The fields of a {@link ReplicaRequest#CHANGES}, and of its reply. {@code proto/STREAM.md} has the layout. */
public final class FeedFields {

    /** Of one subscription. Their ids fit into one entry of a frame. */
    public static final int MAX_KEYS = 3_000;

    /** Of one reply, for the same reason. */
    public static final int MAX_NOTICES = 2_000;

    public static final int NOTICE_BYTES = 2 * Long.BYTES;

    /** The revision of a subscription without a list of keys. */
    public static final int WHOLE_PREFIX = 0;

    /** In a notice: it stands for several versions, or for one that is not known. */
    public static final long ANY_VERSION = 0;

    public static final int LONGEST_HOLD_MS = 1_000;

    private static final int SHORTEST_HOLD_MS = 10;
    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final long ODD_CONSTANT = 0x9E3779B97F4A7C15L;

    /**
     * The value of a question.
     *
     * @param holdMs how long the node may hold it
     * @param revision counts the changes of the subscription's list of keys
     * @param keyIds that list, ascending; empty if the node should have it already
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Terms(int holdMs, int revision, long[] keyIds) {

        /** Null if it is malformed. */
        public static @Nullable Terms of(final ReplicaRequest request) {
            final int idBytes = request.valueLength() - HEADER_BYTES;
            if (idBytes < 0 || idBytes % Long.BYTES != 0 || idBytes > MAX_KEYS * Long.BYTES) {
                return null;
            }
            final ByteBuffer in = request.bytes()
                    .slice(request.valueOffset(), request.valueLength())
                    .order(ByteOrder.LITTLE_ENDIAN);
            final Terms terms = new Terms(in.getInt(), in.getInt(), new long[idBytes / Long.BYTES]);
            in.asLongBuffer().get(terms.keyIds);
            for (int i = 1; i < terms.keyIds.length; i++) {
                if (terms.keyIds[i] <= terms.keyIds[i - 1]) {
                    return null;
                }
            }
            return terms.holdMs >= SHORTEST_HOLD_MS
                            && terms.holdMs <= LONGEST_HOLD_MS
                            && terms.revision >= (idBytes == 0 ? 0 : 1)
                    ? terms
                    : null;
        }

        /** The bytes of a request: its key, then these terms. */
        public ByteBuffer after(final byte[] prefix) {
            final ByteBuffer out = ByteBuffer.allocate(prefix.length + HEADER_BYTES + keyIds.length * Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN);
            out.put(prefix).putInt(holdMs).putInt(revision).asLongBuffer().put(keyIds);
            return out.clear();
        }
    }

    private FeedFields() {}

    /** Names a key in notices. Two keys with one id only make each other's copies shorter-lived. */
    public static long keyId(final byte[] key, final int offset, final int length, final boolean isAtomic) {
        final long hash = KeyHash.XXH3_64.hash(key, offset, length);
        return isAtomic ? ~hash : hash;
    }

    /** Names a version in notices. Versions that differ in only one half never share an id. */
    public static long versionId(final long timestamp, final long writerId) {
        return timestamp * ODD_CONSTANT + writerId;
    }

    /** The writer id of a reply. */
    public static long answer(final int revision, final boolean isGap) {
        return (long) revision << Integer.SIZE | (isGap ? 1 : 0);
    }

    public static int revisionOf(final ReplicaReply reply) {
        return (int) (reply.writerId() >>> Integer.SIZE);
    }

    public static boolean isGap(final ReplicaReply reply) {
        return (reply.writerId() & 1) != 0;
    }
}
