package io.quorate.ring;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a {@link RingState}, for transports without a message format of their own.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Allocation.</b> For the cold path. Decoding allocates in proportion to the input's length,
 * whatever sizes the input claims. <b>Errors.</b> Malformed input throws a {@link RingStateFormatException}. <b>Ownership.</b> Buffers are
 * accessed by absolute index; position, limit and byte order stay unchanged.
 *
 * <pre>
 *  format 1, big-endian; text = u16 length, then that many bytes of ASCII
 *  u8  format      u8 flags: 1 legacy, 2 has own name, 4 has fingerprint, 8 has roster, 16 has former members,
 *                            32 has facts of the cluster, 64 has space, 128 has features
 *  i64 epoch       i64 updatedAtMs
 *  [text own name] [text fingerprint]
 *  i32 number of members, then for each:
 *    u8 flags: 1 active    i32 weight    text name    text address    text zone
 *  [the same for the former members, all of them active]
 *  [roster: i32 number    u8 standing    text progress    i32 number of stores, then for each:
 *    text member    i64 high    i64 low    i32 generation    i64 startCount    i64 start]
 *  [facts of the cluster: i64 i64 history, both 0 if unknown    u8 safe write quorum]
 *  [space: i64 usedBytes    i64 allowedBytes    i64 liveCount    i64 deadCount, the last three -1 if unknown
 *    text purge obstacle, empty for none]
 *  [i64 features]
 * </pre>
 *
 * <p>A reader of an older release refuses flags that it does not know. So a node sends the facts of the cluster only to a client that asks for them, with
 * {@code ReplicaRequest.FLAG_WANT_CLUSTER}, its space only with {@code FLAG_WANT_SPACE}, and its features only with
 * {@code FLAG_WANT_FEATURES}. All flags are in use.
 */
public final class RingStateCodec {
    /** Longest text of a fingerprint, in bytes. */
    public static final int MAX_FINGERPRINT_BYTES = 1_024;

    private static final int FORMAT = 1;
    private static final int LEGACY = 1;
    private static final int HAS_SELF = 2;
    private static final int HAS_FINGERPRINT = 4;
    private static final int HAS_ROSTER = 8;
    private static final int HAS_FORMER = 16;
    private static final int HAS_CLUSTER = 32;
    private static final int HAS_SPACE = 64;
    private static final int HAS_FEATURES = 128;
    private static final int CLUSTER_BYTES = 2 * Long.BYTES + Byte.BYTES;
    private static final int ACTIVE = 1;
    private static final int HEADER_BYTES = 2 * Byte.BYTES + 2 * Long.BYTES + Integer.BYTES;
    private static final int TEXT_LENGTH_BYTES = Short.BYTES;
    private static final int MIN_MEMBER_BYTES = Byte.BYTES + Integer.BYTES + 3 * TEXT_LENGTH_BYTES + 2;

    private RingStateCodec() {}

    /**
     * The encoded length of a state.
     *
     * @param state the state
     * @return bytes that {@link #encode(RingState, ByteBuffer, int)} writes
     */
    public static int encodedLength(final RingState state) {
        int length = HEADER_BYTES + optionalLength(state.selfName()) + optionalLength(state.fingerprintText());
        for (final RingMember member : state.members()) {
            length += lengthOf(member.node());
        }
        if (!state.former().isEmpty()) {
            length += Integer.BYTES;
            for (final NodeDescriptor node : state.former()) {
                length += lengthOf(node);
            }
        }
        length += state.features() == 0 ? 0 : Long.BYTES;
        length += state.cluster() == null ? 0 : CLUSTER_BYTES;
        final NodeSpace space = state.space();
        length += space == null ? 0 : NodeSpaceCodec.encodedLength(space);
        final Roster roster = state.roster();
        return roster == null ? length : length + RosterCodec.encodedLength(roster);
    }

    private static int lengthOf(final NodeDescriptor node) {
        return Byte.BYTES
                + Integer.BYTES
                + 3 * TEXT_LENGTH_BYTES
                + node.name().length()
                + node.address().length()
                + node.zone().length();
    }

    /**
     * Encodes a state into a new buffer.
     *
     * @param state the state
     * @return a heap buffer with position 0 and the encoded length as its limit
     * @throws IllegalArgumentException if own name or fingerprint are too long or not ASCII
     */
    public static ByteBuffer encode(final RingState state) {
        final ByteBuffer target = ByteBuffer.allocate(encodedLength(state));
        encode(state, target, 0);
        return target;
    }

    /**
     * Encodes a state into an existing buffer.
     *
     * @param state the state
     * @param target the buffer to write to
     * @param offset index of the first byte
     * @return number of bytes written
     * @throws IllegalArgumentException if the buffer is too small, or own name or fingerprint are too long or not ASCII
     */
    public static int encode(final RingState state, final ByteBuffer target, final int offset) {
        final int length = encodedLength(state);
        if (offset < 0 || length > target.limit() - offset) {
            throw new IllegalArgumentException("ring state takes " + length + " bytes: no space at offset=" + offset
                    + " of a buffer with limit=" + target.limit());
        }
        final ByteBuffer out = target.duplicate().order(ByteOrder.BIG_ENDIAN).position(offset);
        final String self = state.selfName();
        final String fingerprint = state.fingerprintText();
        out.put((byte) FORMAT);
        out.put((byte) ((state.legacy() ? LEGACY : 0)
                | (self != null ? HAS_SELF : 0)
                | (fingerprint != null ? HAS_FINGERPRINT : 0)
                | (state.roster() != null ? HAS_ROSTER : 0)
                | (state.cluster() != null ? HAS_CLUSTER : 0)
                | (state.space() != null ? HAS_SPACE : 0)
                | (state.features() != 0 ? HAS_FEATURES : 0)
                | (state.former().isEmpty() ? 0 : HAS_FORMER)));
        out.putLong(state.epoch()).putLong(state.updatedAtMs());
        if (self != null) {
            putText(out, "selfName", self, NodeDescriptor.MAX_TEXT_BYTES);
        }
        if (fingerprint != null) {
            putText(out, "fingerprintText", fingerprint, MAX_FINGERPRINT_BYTES);
        }
        out.putInt(state.members().size());
        for (final RingMember member : state.members()) {
            putMember(out, member.node(), member.active());
        }
        if (!state.former().isEmpty()) {
            out.putInt(state.former().size());
            for (final NodeDescriptor node : state.former()) {
                putMember(out, node, true);
            }
        }
        final Roster roster = state.roster();
        if (roster != null) {
            RosterCodec.encode(roster, out);
        }
        final ClusterFacts cluster = state.cluster();
        if (cluster != null) {
            putCluster(out, cluster);
        }
        final NodeSpace space = state.space();
        if (space != null) {
            NodeSpaceCodec.encode(space, out);
        }
        if (state.features() != 0) {
            out.putLong(state.features());
        }
        return length;
    }

    private static void putCluster(final ByteBuffer out, final ClusterFacts cluster) {
        final UUID history = cluster.history();
        out.putLong(history == null ? 0 : history.getMostSignificantBits());
        out.putLong(history == null ? 0 : history.getLeastSignificantBits());
        out.put((byte) cluster.safeWriteQuorum());
    }

    private static ClusterFacts getCluster(final ByteBuffer in) {
        require(in, CLUSTER_BYTES);
        final long high = in.getLong();
        final long low = in.getLong();
        return new ClusterFacts((high | low) == 0 ? null : new UUID(high, low), in.get());
    }

    private static long getFeatures(final ByteBuffer in) {
        require(in, Long.BYTES);
        return in.getLong();
    }

    private static void putMember(final ByteBuffer out, final NodeDescriptor node, final boolean active) {
        out.put((byte) (active ? ACTIVE : 0)).putInt(node.weight());
        putText(out, "name", node.name(), NodeDescriptor.MAX_TEXT_BYTES);
        putText(out, "address", node.address(), NodeDescriptor.MAX_TEXT_BYTES);
        putText(out, "zone", node.zone(), NodeDescriptor.MAX_TEXT_BYTES);
    }

    /**
     * Decodes a state.
     *
     * @param source the buffer to read from
     * @param offset index of the first byte
     * @param length exact length of the state in bytes
     * @return the state
     * @throws IndexOutOfBoundsException if the range exceeds the buffer's limit
     * @throws RingStateFormatException if the bytes are not a well-formed state
     */
    public static RingState decode(final ByteBuffer source, final int offset, final int length) {
        final ByteBuffer in = source.slice(offset, length).order(ByteOrder.BIG_ENDIAN);
        if (length < HEADER_BYTES) {
            throw malformed("it has " + length + " bytes, at least " + HEADER_BYTES + " are needed", null);
        }
        final int format = in.get();
        if (format != FORMAT) {
            throw malformed("format " + (format & 0xff) + " is unknown, this version reads " + FORMAT, null);
        }
        final int flags = in.get();

        try {
            final long epoch = in.getLong();
            final long updatedAtMs = in.getLong();
            final String self = (flags & HAS_SELF) != 0 ? getText(in, NodeDescriptor.MAX_TEXT_BYTES) : null;
            final String fingerprint = (flags & HAS_FINGERPRINT) != 0 ? getText(in, MAX_FINGERPRINT_BYTES) : null;
            final List<RingMember> members = getMembers(in);
            final List<NodeDescriptor> former = (flags & HAS_FORMER) != 0
                    ? getMembers(in).stream().map(RingMember::node).toList()
                    : List.of();
            final Roster roster = (flags & HAS_ROSTER) != 0 ? RosterCodec.decode(in) : null;
            final ClusterFacts cluster = (flags & HAS_CLUSTER) != 0 ? getCluster(in) : null;
            final NodeSpace space = (flags & HAS_SPACE) != 0 ? NodeSpaceCodec.decode(in) : null;
            final long features = (flags & HAS_FEATURES) != 0 ? getFeatures(in) : 0;
            if (in.hasRemaining()) {
                throw malformed(in.remaining() + " bytes follow its end", null);
            }
            return new RingState(
                    (flags & LEGACY) != 0,
                    epoch,
                    self,
                    members,
                    former,
                    fingerprint,
                    updatedAtMs,
                    roster,
                    cluster,
                    space,
                    features);
        } catch (final RingStateFormatException e) {
            throw e;
        } catch (final IllegalArgumentException e) {
            throw malformed(e.getMessage(), e);
        }
    }

    private static List<RingMember> getMembers(final ByteBuffer in) {
        require(in, Integer.BYTES);
        final int count = in.getInt();
        // Limit the list before allocating it: every member needs at least this many bytes.
        if (count < 0 || count > in.remaining() / MIN_MEMBER_BYTES || count > RingSnapshot.MAX_MEMBERS) {
            throw malformed("it claims " + count + " members, " + in.remaining() + " bytes are left", null);
        }
        final List<RingMember> members = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            require(in, Byte.BYTES + Integer.BYTES);
            final int flags = in.get();
            if ((flags & ~ACTIVE) != 0) {
                throw malformed("member flags 0x" + Integer.toHexString(flags & 0xff) + " are unknown", null);
            }
            final int weight = in.getInt();
            final String name = getText(in, NodeDescriptor.MAX_TEXT_BYTES);
            final String address = getText(in, NodeDescriptor.MAX_TEXT_BYTES);
            final String zone = getText(in, NodeDescriptor.MAX_TEXT_BYTES);
            members.add(new RingMember(new NodeDescriptor(name, address, weight, zone), flags == ACTIVE));
        }
        return members;
    }

    private static int optionalLength(final @Nullable String text) {
        return text == null ? 0 : TEXT_LENGTH_BYTES + text.length();
    }

    static void putText(final ByteBuffer out, final String name, final String text, final int maxLength) {
        if (text.length() > maxLength) {
            throw new IllegalArgumentException(name + " has " + text.length() + " characters, limit " + maxLength);
        }
        out.putShort((short) text.length());
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (!isPrintable(c)) {
                throw new IllegalArgumentException(
                        name + " has a character at index " + i + " that is not printable ASCII");
            }
            out.put((byte) c);
        }
    }

    static String getText(final ByteBuffer in, final int maxLength) {
        require(in, TEXT_LENGTH_BYTES);
        final int length = in.getShort() & 0xffff;
        if (length > maxLength) {
            throw malformed("a text claims " + length + " bytes, limit " + maxLength, null);
        }
        require(in, length);
        final byte[] bytes = new byte[length];
        in.get(bytes);
        for (final byte b : bytes) {
            if (!isPrintable((char) (b & 0xff))) {
                throw malformed(
                        "a text has the byte 0x" + Integer.toHexString(b & 0xff) + ", which is not printable ASCII",
                        null);
            }
        }
        return new String(bytes, StandardCharsets.US_ASCII);
    }

    private static boolean isPrintable(final char c) {
        return c >= ' ' && c <= '~';
    }

    static void require(final ByteBuffer in, final int length) {
        if (in.remaining() < length) {
            throw malformed("it ends " + (length - in.remaining()) + " bytes too early", null);
        }
    }

    static RingStateFormatException malformed(final @Nullable String what, final @Nullable Throwable cause) {
        return new RingStateFormatException("malformed ring state: " + what, cause);
    }
}
