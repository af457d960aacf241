package io.quorate.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespReaderTest {
    private static final int LIMIT = 100_000;

    @Test
    void shouldReadEveryKindOfReply() throws RespException {
        final RespReader reader = new RespReader(LIMIT);
        add(
                reader,
                "+OK\r\n-ERR no\r\n:-42\r\n$5\r\na\r\nbc\r\n$0\r\n\r\n$-1\r\n*-1\r\n*0\r\n*3\r\n$1\r\nx\r\n$-1\r\n:7\r\n");

        assertEquals(
                List.of(
                        "TEXT OK",
                        "ERROR ERR no",
                        "NUMBER -42",
                        "BYTES a\r\nbc",
                        "BYTES ",
                        "NULL ",
                        "NULL ",
                        "[]",
                        "[BYTES x, NULL , NUMBER 7]"),
                readAll(reader));
    }

    @Test
    void shouldReadNumbersOfAllSizes() throws RespException {
        final RespReader reader = new RespReader(LIMIT);
        add(reader, ":" + Long.MIN_VALUE + "\r\n:" + Long.MAX_VALUE + "\r\n:0\r\n");

        assertEquals(Long.MIN_VALUE, reader.next().number(0));
        assertEquals(Long.MAX_VALUE, reader.next().number(0));
        assertEquals(0, reader.next().number(0));
    }

    @Test
    void shouldRefuseTooLongAReplyHoweverItArrives() {
        final String reply = "$" + (LIMIT - 5) + "\r\n" + "x".repeat(LIMIT - 5) + "\r\n";
        for (final int pieceBytes : new int[] {reply.length(), 1_000}) {
            final RespReader reader = new RespReader(LIMIT);
            final RespException e = assertThrows(RespException.class, () -> {
                for (int from = 0; from < reply.length(); from += pieceBytes) {
                    add(reader, reply.substring(from, Math.min(reply.length(), from + pieceBytes)));
                    reader.next();
                }
            });
            assertEquals("a reply has more than " + LIMIT + " bytes", e.getMessage());
        }
    }

    @Test
    void shouldKnowErrorByItsCode() throws RespException {
        final RespReader reader = new RespReader(LIMIT);
        add(reader, "-NOSCRIPT No matching script\r\n+NOSCRIPT\r\n");

        final RespReply error = reader.next();
        assertTrue(error.isError("NOSCRIPT"));
        assertFalse(error.isError("NOSCRIPT No matching script. Or else"));
        assertFalse(error.isError("WRONGTYPE"));
        assertFalse(reader.next().isError("NOSCRIPT"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 400 Bad Request\r\n",
                "\u0015\u0003\u0003\u0000\u0002\u0002F",
                ":\r\n",
                ":-\r\n",
                ":12x\r\n",
                ":9223372036854775808\r\n",
                ":-9223372036854775809\r\n",
                ":92233720368547758070\r\n",
                "$-2\r\n",
                "$100001\r\n",
                "$3\r\nabcd\r\n",
                "*65\r\n",
                "*-2\r\n",
                "*1\r\n*1\r\n:1\r\n",
                "%1\r\n+a\r\n+b\r\n",
                "_\r\n"
            })
    void shouldRejectWhatIsNoReply(final String bytes) {
        final RespReader reader = new RespReader(LIMIT);
        add(reader, bytes);

        assertThrows(RespException.class, reader::next);
    }

    @Test
    void shouldRejectLineWithoutEnd() throws RespException {
        final RespReader reader = new RespReader(1 << 20);
        add(reader, "+" + "x".repeat(RespReader.MAX_LINE_BYTES - 1));
        assertNull(reader.next());

        add(reader, "xxx");

        assertThrows(RespException.class, reader::next);
    }

    @Test
    void shouldRejectArrayThatIsTooLargeAsAWhole() {
        final RespReader reader = new RespReader(LIMIT);
        add(reader, "*2\r\n$60000\r\n" + "a".repeat(60_000) + "\r\n$60000\r\n");

        assertThrows(RespException.class, reader::next);
    }

    @Test
    void shouldNotReserveMemoryThatAPeerOnlyAnnounces() throws RespException {
        final RespReader reader = new RespReader(Integer.MAX_VALUE - 100);
        add(reader, "$2147483000\r\nabc");

        assertNull(reader.next());
        add(reader, "abc".repeat(20_000));
        assertNull(reader.next());
    }

    /** However the bytes are cut, the replies are the same. */
    @Property(tries = 500)
    void shouldReadSameRepliesHoweverTheyArrive(@ForAll final long seed) throws RespException {
        final Random random = new Random(seed);
        final List<String> expected = new ArrayList<>();
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = random.nextInt(20); i >= 0; i--) {
            expected.add(writeRandomReply(random, bytes));
        }

        final RespReader reader = new RespReader(1 << 20);
        final List<String> found = new ArrayList<>();
        final byte[] all = bytes.toByteArray();
        final int longest = 1 + random.nextInt(random.nextBoolean() ? 5 : 100_000);
        for (int from = 0; from < all.length; ) {
            final int count = Math.min(all.length - from, 1 + random.nextInt(longest));
            reader.append(Unpooled.wrappedBuffer(all, from, count));
            found.addAll(readAll(reader));
            from += count;
        }

        assertEquals(expected, found);
    }

    /** Random bytes, with what replies are made of more often than the rest: an exception or a reply, and nothing else. */
    @Property(tries = 5_000)
    void shouldSurviveAnyBytes(@ForAll final long seed) {
        final Random random = new Random(seed);
        final String likely = "+-:$*0123456789\r\n";
        final RespReader reader = new RespReader(LIMIT);
        try {
            for (int chunk = random.nextInt(10); chunk >= 0; chunk--) {
                final StringBuilder bytes = new StringBuilder();
                for (int i = random.nextInt(60); i >= 0; i--) {
                    final int choice = random.nextInt(10);
                    if (choice < 3) {
                        bytes.append("\r\n");
                    } else if (choice < 9) {
                        bytes.append(likely.charAt(random.nextInt(likely.length())));
                    } else {
                        bytes.append((char) random.nextInt(256));
                    }
                }
                add(reader, bytes.toString());
                assertNotNull(readAll(reader));
            }
        } catch (final RespException e) {
            assertNotNull(e.getMessage());
        }
    }

    private static String writeRandomReply(final Random random, final ByteArrayOutputStream out) {
        if (random.nextInt(4) != 0) {
            return writeRandomElement(random, out);
        }
        final int size = random.nextInt(RespReply.MAX_ELEMENTS + 1);
        out.writeBytes(latin("*" + size + "\r\n"));
        final List<String> elements = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            elements.add(writeRandomElement(random, out));
        }
        return elements.toString();
    }

    private static String writeRandomElement(final Random random, final ByteArrayOutputStream out) {
        switch (random.nextInt(4)) {
            case 0 -> {
                final long number = random.nextLong() >> random.nextInt(Long.SIZE);
                out.writeBytes(latin(":" + number + "\r\n"));
                return "NUMBER " + number;
            }
            case 1 -> {
                out.writeBytes(latin("$-1\r\n"));
                return "NULL ";
            }
            case 2 -> {
                out.writeBytes(latin("+a b\r\n"));
                return "TEXT a b";
            }
            default -> {
                final byte[] value = new byte[random.nextInt(random.nextInt(20) == 0 ? 5_000 : 20)];
                random.nextBytes(value);
                out.writeBytes(latin("$" + value.length + "\r\n"));
                out.writeBytes(value);
                out.writeBytes(latin("\r\n"));
                return "BYTES " + new String(value, StandardCharsets.UTF_8);
            }
        }
    }

    private static List<String> readAll(final RespReader reader) throws RespException {
        final List<String> found = new ArrayList<>();
        RespReply reply = reader.next();
        while (reply != null) {
            final List<String> elements = new ArrayList<>();
            for (int i = 0; i < reply.size(); i++) {
                elements.add(reply.kind(i) + " " + reply.text(i));
            }
            found.add(reply.isArray() ? elements.toString() : elements.get(0));
            reply = reader.next();
        }
        return found;
    }

    private static void add(final RespReader reader, final String latin) {
        reader.append(Unpooled.wrappedBuffer(latin(latin)));
    }

    private static byte[] latin(final String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** What the fuzz target is given at first; profile {@code fuzz} goes on from there. */
    @Property(tries = 2_000)
    void shouldReadTheSameInAnyPieces(@ForAll final byte[] noise) {
        final String[] parts = {
            "*2\r\n", "$3\r\nabc\r\n", ":7\r\n", "$-1\r\n", "+OK\r\n", "-ERR x\r\n", "*1\r\n*1\r\n", "$9"
        };
        final StringBuilder text = new StringBuilder();
        for (final byte one : noise) {
            text.append(one < 0 ? String.valueOf((char) (one & 0x7F)) : parts[one % parts.length]);
        }
        RespReaderFuzz.fuzzerTestOneInput(text.toString().getBytes(StandardCharsets.ISO_8859_1));
        RespReaderFuzz.fuzzerTestOneInput(noise);
    }
}
