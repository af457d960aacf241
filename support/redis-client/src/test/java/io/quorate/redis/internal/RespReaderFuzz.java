package io.quorate.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/** Fuzz target: any bytes are replies or are refused, and it does not matter in which pieces they arrive. */
public final class RespReaderFuzz {
    private static final int LIMIT = 2_000;
    private static final int LONGEST_PIECE = 7;

    private RespReaderFuzz() {}

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(final byte[] data) {
        final List<String> whole = read(data, Math.max(1, data.length));
        assertEquals(whole, read(data, 1 + data.length % LONGEST_PIECE));
    }

    private static List<String> read(final byte[] data, final int pieceBytes) {
        final RespReader reader = new RespReader(LIMIT);
        final List<String> replies = new ArrayList<>();
        try {
            for (int from = 0; from < data.length; from += pieceBytes) {
                reader.append(Unpooled.wrappedBuffer(data, from, Math.min(pieceBytes, data.length - from)));
                for (RespReply reply = reader.next(); reply != null; reply = reader.next()) {
                    final StringBuilder text = new StringBuilder(reply.isArray() ? "array " : "");
                    for (int i = 0; i < reply.size(); i++) {
                        text.append(reply.kind(i)).append(' ').append(reply.number(i));
                        text.append(' ').append(reply.text(i)).append(", ");
                    }
                    replies.add(text.toString());
                }
            }
        } catch (final RespException e) {
            replies.add("refused");
        }
        return replies;
    }
}
