package io.quorate.transport.internal.packet;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameWriter;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;

/** Well-formed packets of all types, behind one byte that belongs to none. */
@SuppressWarnings("ByteBufferBackingArray") // its buffers are whole arrays
final class Conversations {

    static final int PACKETS = 12;

    private Conversations() {}

    /** So many {@link #PACKETS} that a reader reports, and some that it does not. */
    static byte[] of(final Random random, final int maxValueBytes) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(random.nextInt());
        for (int i = 0; i < PACKETS; i++) {
            switch (random.nextInt(6)) {
                case 0 ->
                    out.writeBytes(new Hello(0, random.nextInt(), "t".repeat(random.nextInt(40)), 10, Introduction.NONE)
                            .packet());
                case 1 -> out.writeBytes(new Welcome(0, random.nextInt(), random.nextInt()).packet());
                case 2 -> out.writeBytes(new Goodbye("bye".repeat(random.nextInt(9))).packet());
                case 3 -> {
                    out.writeBytes(packet(Packets.FIRST_OPTIONAL + random.nextInt(128), new byte[random.nextInt(9)]));
                    out.writeBytes(Packets.begin(Packets.CREDIT, Packets.CREDIT_BYTES)
                            .putInt(1)
                            .array());
                    out.writeBytes(packet(Packets.PING, new byte[0]));
                }
                case 4 -> out.writeBytes(packet(Packets.FRAME, frame(random, Math.min(maxValueBytes, 30_000))));
                default -> writeLarge(out, frame(random, maxValueBytes), random);
            }
        }
        return out.toByteArray();
    }

    private static void writeLarge(final ByteArrayOutputStream out, final byte[] frame, final Random random) {
        out.writeBytes(large(frame.length));
        for (int at = 0; at < frame.length; ) {
            final int end = at + 1 + random.nextInt(Math.min(frame.length - at, Packets.MAX_BODY_BYTES));
            out.writeBytes(packet(Packets.PIECE, Arrays.copyOfRange(frame, at, end)));
            at = end;
        }
    }

    static byte[] large(final int length) {
        return Packets.begin(Packets.LARGE, Packets.LARGE_BYTES)
                .putInt(length)
                .putLong(7)
                .array();
    }

    static byte[] packet(final int type, final byte[] body) {
        return Packets.begin(type, body.length).put(body).array();
    }

    /** With one request or reply. */
    private static byte[] frame(final Random random, final int maxValueBytes) {
        final byte[] value = new byte[random.nextInt(maxValueBytes)];
        random.nextBytes(value);
        if (random.nextBoolean()) {
            final ReplyFields reply = new ReplyFields();
            reply.setHeld(random.nextBoolean() ? ReplicaReply.VALUE : ReplicaReply.STORED, 1, 2);
            reply.wrapValue(ByteBuffer.wrap(value), 0, value.length);
            final byte[] frame =
                    new byte[FrameFormat.REPLY_FRAME_HEADER_BYTES + (int) ReplyFrameWriter.entryLength(reply)];
            ReplyFrameWriter.header(ByteBuffer.wrap(frame), 0, 1, 3, 4, 5, 6);
            ReplyFrameWriter.entry(
                    reply, random.nextLong(), ByteBuffer.wrap(frame), FrameFormat.REPLY_FRAME_HEADER_BYTES);
            return frame;
        }
        final int entryBytes = 56 + value.length;
        final ByteBuffer frame = Packets.allocate(FrameFormat.REQUEST_FRAME_HEADER_BYTES + entryBytes);
        RequestFrameWriter.header(frame, 0, 1);
        return frame.position(FrameFormat.REQUEST_FRAME_HEADER_BYTES)
                .putInt(entryBytes)
                .put(ReplicaRequest.STORE)
                .put(frame.capacity() - value.length, value)
                .array();
    }
}
