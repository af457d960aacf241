package io.quorate.transport.internal.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.FrameFormatException;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.frame.RequestFrameReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Fuzz target: any bytes on a direct connection are read as packets and frames, or refused, and it makes no difference
 * how the network cuts them. The first byte says how it does.
 */
public final class PacketFuzz {

    private static final int MAX_LARGE_BYTES = 1 << 18;

    private final List<String> seen = new ArrayList<>();
    private final PacketReader packet = new PacketReader();
    private final Pieces pieces = new Pieces();
    private final PieceWindow window = new PieceWindow();

    private PacketFuzz() {
        window.take(Packets.MAX_BODY_BYTES, 0);
    }

    /** Writes a few conversations, for the fuzzer to start from, into the directory that is named by the argument. */
    public static void main(final String[] args) throws IOException {
        final Path directory = Files.createDirectories(Path.of(args[0], "PacketFuzz"));
        for (int seed = 0; seed < 50; seed++) {
            Files.write(directory.resolve("seed-" + seed), Conversations.of(new Random(seed), 300));
        }
    }

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(final byte[] data) {
        if (data.length > 0) {
            assertEquals(read(data, data.length), read(data, 1 + Byte.toUnsignedInt(data[0])));
        }
    }

    /** What a reader sees behind the first byte, if so many bytes arrive at a time. */
    static List<String> read(final byte[] data, final int stepBytes) {
        final PacketFuzz reading = new PacketFuzz();
        try {
            for (int at = 1; at < data.length; at += stepBytes) {
                final int count = Math.min(stepBytes, data.length - at);
                reading.packet.space(count).put(data, at, count);
                while (reading.packet.next()) {
                    reading.onPacket();
                }
            }
        } catch (final FrameFormatException e) {
            reading.seen.add("refused: " + e.getMessage());
        }
        return reading.seen;
    }

    private void onPacket() {
        switch (packet.type()) {
            case Packets.HELLO -> seen.add(Hello.of(packet) + Hello.of(packet).token());
            case Packets.WELCOME -> seen.add(Welcome.of(packet).toString());
            case Packets.GOODBYE -> seen.add(Goodbye.of(packet).toString());
            case Packets.FRAME -> onFrame(packet.buffer(), packet.offset(), packet.length(), false);
            case Packets.CREDIT -> window.onCredit(packet.intAt(0), 0);
            case Packets.PING, Packets.PONG -> seen.add("ping or pong");
            case Packets.LARGE -> {
                pieces.onLarge(packet);
                if (pieces.length() > 0 && pieces.length() <= MAX_LARGE_BYTES) {
                    pieces.collectIn(ByteBuffer.allocate(pieces.length()));
                }
            }
            case Packets.PIECE -> {
                final ByteBuffer whole = pieces.onPiece(packet) ? pieces.takeFrame() : null;
                if (whole != null) {
                    onFrame(whole, 0, pieces.length(), true);
                }
            }
            default -> packet.skip();
        }
    }

    private void onFrame(final ByteBuffer frame, final int offset, final int length, final boolean isLarge) {
        if (length > 1 && frame.get(offset + 1) == FrameFormat.TYPE_REPLIES) {
            final ReplyFrameReader reader = new ReplyFrameReader();
            final ReplyFrameReader reply =
                    isLarge ? reader.wrapLarge(frame, offset, length) : reader.wrap(frame, offset, length);
            while (reply.next()) {
                if (reply.isFailure()) {
                    seen.add("failure " + reply.callId() + " " + reply.fate() + " " + reply.code() + reply.detail());
                } else if (!reply.isTooLarge()) {
                    assertTrue(reply.valueOffset() + reply.valueLength() <= offset + length);
                    seen.add("reply " + reply.callId() + " " + reply.writerId() + " " + reply.previousWriterId() + " "
                            + frame.slice(reply.valueOffset(), reply.valueLength())
                                    .hashCode());
                }
            }
            return;
        }
        final RequestFrameReader reader = new RequestFrameReader();
        final RequestFrameReader request =
                isLarge ? reader.wrapLarge(frame, offset, length) : reader.wrap(frame, offset, length);
        while (request.next()) {
            if (!request.isCancel()) {
                assertTrue(request.valueOffset() + request.valueLength() <= offset + length);
                seen.add("request " + request.callId() + " " + request.requestId() + " "
                        + frame.slice(request.keyOffset(), request.keyLength() + request.valueLength())
                                .hashCode());
            }
        }
    }
}
