package io.quorate.transport.internal.frame;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.nio.ByteBuffer;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class EncodedRequestTest {
    @Property(tries = 200)
    void shouldGiveTheBytesOfAnyOtherRequestWhenItIsCopied(@ForAll final long seed, @ForAll final long callId) {
        final Drawn request = new Drawn(new Random(seed));
        final byte[] expected = new byte[3 + (int) RequestFrameWriter.entryLength(request)];
        final byte[] copied = expected.clone();

        RequestFrameWriter.entry(request, callId, ByteBuffer.wrap(expected), 3);
        request.copyTo(callId, copied, 3);

        assertArrayEquals(expected, copied);
    }

    private static final class Drawn extends RequestFrameWriter.Encoded {
        private final long[] fields;
        private final byte[] bytes;

        Drawn(final Random random) {
            fields = random.longs(9).toArray();
            bytes = new byte[valueOffset() + valueLength()];
            random.nextBytes(bytes);
            encode(bytes);
        }

        @Override
        public byte kind() {
            return (byte) (1 + (fields[0] & 7));
        }

        @Override
        public int flags() {
            return (int) fields[1] & 0xFF;
        }

        @Override
        public int roster() {
            return (int) fields[2];
        }

        @Override
        public long ringEpoch() {
            return fields[3];
        }

        @Override
        public long timestamp() {
            return fields[4];
        }

        @Override
        public long writerId() {
            return fields[5];
        }

        @Override
        public long requestId() {
            return fields[6];
        }

        @Override
        public int keyLength() {
            return (int) fields[7] & 0xFFFF;
        }

        @Override
        public int valueLength() {
            return (int) fields[8] & 0xFF;
        }

        @Override
        public int keyOffset() {
            return KEY_OFFSET;
        }

        @Override
        public int valueOffset() {
            return KEY_OFFSET + keyLength();
        }

        @Override
        public ByteBuffer bytes() {
            return ByteBuffer.wrap(bytes);
        }
    }
}
