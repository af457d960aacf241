package io.quorate.target.redis.internal;

import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.CommandOutput;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A number, or all strings of a reply in their order. Written by the event loop, and read once the command has ended. */
final class FlatReply extends CommandOutput<byte[], byte[], Boolean> {
    private final List<byte[]> strings = new ArrayList<>(1);
    private long bytesLeft;
    private long number;
    private long arrivalMs;

    /** It keeps no strings if they have more bytes. */
    FlatReply(final long maxBytes) {
        super(ByteArrayCodec.INSTANCE, true);
        this.bytesLeft = maxBytes;
    }

    @Override
    public void set(final @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return;
        }
        // So that empty strings are bounded too.
        bytesLeft -= Math.max(1, bytes.remaining());
        if (isTooLarge()) {
            strings.clear();
        } else {
            strings.add(codec.decodeValue(bytes));
        }
    }

    @Override
    public void set(final long integer) {
        number = integer;
        arrivalMs = System.currentTimeMillis();
    }

    boolean isTooLarge() {
        return bytesLeft < 0;
    }

    List<byte[]> strings() {
        return strings;
    }

    String text() {
        return strings.isEmpty() ? "" : new String(strings.get(0), StandardCharsets.UTF_8);
    }

    long number() {
        return number;
    }

    /** When the number has come, by this machine's clock. */
    long arrivalMs() {
        return arrivalMs;
    }
}
