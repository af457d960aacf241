package io.quorate.load.internal.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceReaderTest {

    @TempDir
    private Path temp;

    private Path file(final String text) throws IOException {
        return Files.writeString(temp.resolve("trace"), text);
    }

    @Test
    void shouldReadTheSameOperationsWhenFormatAndSavingVary() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            final Random random = new Random(seed);
            final int format = seed % 4;
            final List<String> expected = new ArrayList<>();
            final String header = List.of(
                            "time,op,key,size",
                            "time,key,key size,size,client,op,ttl",
                            "op_time,key,key_size,op,op_count,size,cache_hits,ttl",
                            "OK")
                    .get(format);
            final StringBuilder text = new StringBuilder(random.nextBoolean() ? header + "\n" : "");
            for (int second = 0; second < 20; second++) {
                final String key = "k" + random.nextInt(1000);
                final int size = 1 + random.nextInt(99);
                expected.add(second + " PUT " + key + " " + size);
                text.append(
                                switch (format) {
                                    case 0 -> second + ",set," + key + "," + size;
                                    case 1 -> second + "," + key + ",2," + size + ",7,add,0";
                                    case 2 -> second + "," + key + ",2,SET,1," + size + ",0,0";
                                    default ->
                                        second + ".0 [0 a:1] \"SET\" \"" + key + "\" \"" + "\\x00".repeat(size) + "\"";
                                })
                        .append('\n');
            }
            final String saved = (random.nextBoolean() ? "\ufeff" : "")
                    + text.toString()
                            .replace(",", random.nextBoolean() ? ";" : ",")
                            .replace("\n", random.nextBoolean() ? "\r\n" : "\n");
            final List<String> found = new ArrayList<>();
            try (TraceReader reader = new TraceReader(file(saved), entry -> {}, note -> {})) {
                while (reader.next()) {
                    final byte[] key = new byte[reader.keyLength(0)];
                    reader.copyKey(0, key);
                    found.add(reader.timeNs() / TimeText.SECOND_NS + " " + reader.action() + " "
                            + new String(key, UTF_8) + " " + reader.size());
                }
            }
            assertEquals(expected, found, "seed " + seed);
        }
    }

    @Test
    void shouldNameTheLineWhenItIsWrongOrCutOff() throws IOException {
        final Path wrong = file("0,set,a,1\n1,set,b,1.000\n");
        final TraceException error =
                assertThrows(TraceException.class, () -> Trace.scan(wrong, Trace.Limit.NONE, 1 << 20));
        assertTrue(error.getMessage().startsWith("line 2: the size"), error.getMessage());

        final Trace cut = Trace.scan(file("0,set,a,1\n1,se"), Trace.Limit.NONE, 1 << 20);
        assertEquals(1, cut.operations());
        assertTrue(cut.notes().get(0).startsWith("line 2, the last, is cut off"), cut.notes()::toString);
    }

    @Test
    void shouldNameTheLineWhenTheFirstOperationHasASpreadsheetsError() throws IOException {
        final Trace trace = Trace.scan(file("# note\n#N/A,set,a,1\n1,set,b,1\n"), Trace.Limit.NONE, 1 << 20);

        assertTrue(trace.notes().toString().contains("line 2 is neither"), trace.notes()::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "1.25E+00, 1250000000",
        "1e-05, 10000",
        "1.20E+02, 120000000000",
        "1.700000000250000000e+09, 1700000000250000000",
        "1.700000000250e+12, 1700000000250000000",
        "1.7E+09, -1",
        "1.25E+03, -1",
        "9e99, -1"
    })
    void shouldReadAnExponentOnlyWhenNoWholeDigitIsLost(final String text, final long ns) {
        assertEquals(ns, new TimeText(TimeText.ANY_UNIT).parse(text.getBytes(UTF_8), 0, text.length()));
    }

    @Test
    void shouldSampleKeysWhenTheHeapIsTooSmall() throws IOException {
        final StringBuilder text = new StringBuilder();
        for (int key = 0; key < 50_000; key++) {
            text.append("0,get,k").append(key).append(",40\n");
        }
        final TraceKeys keys =
                Trace.scan(file(text.toString()), Trace.Limit.NONE, 1 << 20).keys();
        assertEquals(16, keys.oneIn());
        assertEquals(50_000, (double) keys.all(), 2_500);
    }

    private static void assertRefused(final Path file, final String start) {
        final String message = assertThrows(TraceException.class, () -> Trace.scan(file, Trace.Limit.NONE, 1 << 20))
                .getMessage();
        assertTrue(message.startsWith(start), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"time,op,size,object_id", "# time,op,size,id", "Zeit;Befehl;Größe;Objekt", "ts op size id"})
    void shouldGuessNoColumnsWhenAHeaderIsNotUnderstood(final String header) throws IOException {
        assertRefused(
                file("My trace\n" + header + "\n0.1,set,4096,1\n"),
                "line 2 is a header that is not understood: it needs the columns op");
    }

    @Test
    void shouldNameLineAndLimitWhenALineHasTooMuch() throws IOException {
        assertRefused(file("0,set,a,1\n0,set,a" + ",".repeat(20_000) + "\n"), "line 2: it has more than 16384 columns");
        assertRefused(file("key,op,size,op_count\na,get,1,1000001\n"), "line 2: the op_count");
        final String arguments = " \"k\"".repeat(100_001) + "\n";
        assertRefused(
                file("1.0 [0 a:1] \"SADD\"" + arguments + "1.0 [0 a:1] \"MGET\"" + arguments),
                "line 2: MGET has 100001 arguments, and can have 100000");
    }

    @Test
    void shouldRefuseWhenALaterFrameIsCutOff() throws IOException {
        final byte[] frame = Zstd.compress("1,get,a,1\n".getBytes(StandardCharsets.US_ASCII));
        final byte[] cut = ByteBuffer.allocate(2 * frame.length - 1)
                .put(frame)
                .put(frame, 0, frame.length - 1)
                .array();

        assertRefused(Files.write(temp.resolve("cut"), cut), "the file is cut off");
    }

    @Test
    void shouldNameTheWindowWhenZstdNeedsALongOne() throws IOException {
        // A frame with a window of 2 GiB, and one raw block of a line end.
        final byte[] frame = HexFormat.of().parseHex("28b52ffd00a80900000a");
        assertRefused(Files.write(temp.resolve("long"), frame), "the file is compressed with a zstd window");
    }
}
