package io.quorate.transport.internal.packet;

import io.quorate.transport.internal.frame.FrameFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Cuts the bytes of a connection into packets, and is itself the current packet (a flyweight).
 *
 * <pre>
 * channel.read(reader.space(4_096));
 * while (reader.next()) {
 *     handle(reader.type(), reader.buffer(), reader.offset(), reader.length());
 * }
 * </pre>
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None once its buffer has grown. <b>Errors.</b> Malformed bytes
 * throw a {@link FrameFormatException}; the connection cannot be used after that.
 */
@SuppressWarnings("ByteBufferBackingArray") // its buffers are whole arrays
public final class PacketReader {

    private static final int INITIAL_BYTES = 4 << 10;
    private static final int MAX_PACKET_BYTES = Packets.HEADER_BYTES + Packets.MAX_BODY_BYTES;

    /** Its position is the end of what has arrived. */
    private ByteBuffer buffer = Packets.allocate(INITIAL_BYTES);
    /** Where the packet after the current one starts. */
    private int start;
    /** How many bytes that packet lacks, if its header has arrived. */
    private int missing;

    private int type;
    private int offset;
    private int length;

    /**
     * The buffer to append arriving bytes to. Ends the current packet.
     *
     * @param minBytes the minimum free space; there is also enough for the rest of a packet that has begun
     */
    public ByteBuffer space(final int minBytes) {
        final int needed = Math.max(minBytes, missing);
        final int kept = buffer.position() - start;
        length = 0;
        if (kept == 0 || buffer.remaining() < needed) {
            final byte[] bytes = buffer.array();
            if (bytes.length - kept < needed) {
                buffer = Packets.allocate(Math.max(kept + needed, grownSize(bytes.length)));
            }
            System.arraycopy(bytes, start, buffer.array(), 0, kept);
            buffer.position(kept);
            start = 0;
        }
        return buffer;
    }

    /** Doubles, but stops once at the largest packet: a node has many connections, and needs no more. */
    private static int grownSize(final int size) {
        return size < MAX_PACKET_BYTES ? Math.min(2 * size, MAX_PACKET_BYTES) : 2 * size;
    }

    /** Moves to the next packet; false if it has not arrived whole. */
    public boolean next() {
        final int arrived = buffer.position() - start - Packets.HEADER_BYTES;
        missing = 0;
        if (arrived < 0) {
            return false;
        }
        final int header = buffer.getInt(start);
        final int bodyBytes = Packets.bodyBytesOf(header);
        if (bodyBytes > Packets.MAX_BODY_BYTES) {
            throw new FrameFormatException(
                    "a packet of " + bodyBytes + " bytes: it may have " + Packets.MAX_BODY_BYTES);
        }
        if (arrived < bodyBytes) {
            missing = bodyBytes - arrived;
            return false;
        }
        type = Packets.typeOf(header);
        offset = start + Packets.HEADER_BYTES;
        length = bodyBytes;
        start = offset + bodyBytes;
        return true;
    }

    public int type() {
        return type;
    }

    public ByteBuffer buffer() {
        return buffer;
    }

    /** Where the body starts in the buffer. */
    public int offset() {
        return offset;
    }

    /** The length of the body. */
    public int length() {
        return length;
    }

    /** The body of a packet that says yes or no. */
    public boolean flag() {
        return intAt(0) != 0;
    }

    /** For a type that the caller does not handle: throws, unless the packet may be skipped. */
    public void skip() {
        if (type < Packets.FIRST_OPTIONAL) {
            throw new FrameFormatException("a packet of type " + type + ", which does not belong here");
        }
    }

    void expect(final int wanted) {
        if (type != wanted) {
            throw new FrameFormatException("a packet of type " + type + " where type " + wanted + " belongs");
        }
    }

    public int intAt(final int field) {
        return buffer.getInt(checked(field, Integer.BYTES));
    }

    long longAt(final int field) {
        return buffer.getLong(checked(field, Long.BYTES));
    }

    String textAt(final int field, final int bytes) {
        return new String(buffer.array(), checked(field, bytes), bytes, StandardCharsets.UTF_8);
    }

    private int checked(final int field, final int bytes) {
        if (bytes < 0 || bytes > length - field) {
            throw new FrameFormatException("a packet of type " + type + " is too short with " + length + " bytes");
        }
        return offset + field;
    }
}
