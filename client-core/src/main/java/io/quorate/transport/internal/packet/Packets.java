package io.quorate.transport.internal.packet;

import io.quorate.transport.internal.frame.FrameFormat;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The types and sizes of packets. A packet is a little-endian header of type and length, and a body. */
public final class Packets {

    public static final int HEADER_BYTES = 4;
    public static final int MAX_BODY_BYTES = FrameFormat.MAX_FRAME_BYTES;

    /** The client's first packet, see {@link Hello}. */
    public static final int HELLO = 1;
    /** The node's first packet, see {@link Welcome}. */
    public static final int WELCOME = 2;
    /** The node wants no more requests. The body says why. */
    public static final int GOODBYE = 3;
    /** A frame of the stream format. */
    public static final int FRAME = 4;
    /** Announces a frame with one large entry: its length, and the id of its call. Drops an unfinished one. */
    public static final int LARGE = 5;
    /** The next bytes of the large frame. */
    public static final int PIECE = 6;
    /** The sender has received so many more bytes of pieces. */
    public static final int CREDIT = 7;

    public static final int PING = 8;
    public static final int PONG = 9;
    /** A reader skips types from this one on that it does not know. Any other unknown type ends the connection. */
    public static final int FIRST_OPTIONAL = 128;

    /** From a client: whether it can do without this connection. The first one also asks for {@link #ROOM}. */
    public static final int OPTIONAL = 129;
    /** From a node: whether it has room for optional connections. */
    public static final int ROOM = 130;

    /** The body of a packet that says yes or no. */
    public static final int FLAG_BYTES = Integer.BYTES;

    public static final int LARGE_BYTES = Integer.BYTES + Long.BYTES;
    public static final int CREDIT_BYTES = Integer.BYTES;

    private static final int LENGTH_BITS = 24;

    private Packets() {}

    public static int header(final int type, final int bodyBytes) {
        return type << LENGTH_BITS | bodyBytes;
    }

    static int typeOf(final int header) {
        return header >>> LENGTH_BITS;
    }

    static int bodyBytesOf(final int header) {
        return header & (1 << LENGTH_BITS) - 1;
    }

    /** A buffer in the byte order of the wire. */
    public static ByteBuffer allocate(final int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** A buffer for one packet, with its header. */
    static ByteBuffer begin(final int type, final int bodyBytes) {
        return allocate(HEADER_BYTES + bodyBytes).putInt(header(type, bodyBytes));
    }
}
