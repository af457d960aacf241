package io.quorate.cli.internal.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import io.quorate.validation.KeyValuePolicy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportFileTest {
    private static final KeyValuePolicy POLICY = KeyValuePolicy.binary(64, 200);
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());

    private static String fixture() throws IOException {
        try (InputStream in = ImportFileTest.class.getResourceAsStream("export-1.jsonl")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static byte[] utf8(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<Item> read(final byte[] bytes) throws IOException {
        return read(new ByteArrayInputStream(bytes));
    }

    private static byte[] gzip(final String text) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(utf8(text));
        }
        return bytes.toByteArray();
    }

    private static List<Item> read(final InputStream bytes) throws IOException {
        final ImportFile file = new ImportFile("f", bytes, POLICY);
        final List<Item> items = new ArrayList<>();
        for (Item item = file.next(); item != null; item = file.next()) {
            items.add(item);
        }
        return items;
    }

    private static String exportOf(final List<Item> items) {
        return items.stream()
                .map(item -> ItemJson.forExport(item) + "\n")
                .collect(Collectors.joining("", ItemJson.header() + "\n", ItemJson.trailer(items.size()) + "\n"));
    }

    private static String refusal(final byte[] bytes) {
        return assertThrows(IOException.class, () -> read(bytes)).getMessage();
    }

    @Test
    void shouldReadAndWriteTheFixtureWhenTheFormatIsOne() throws IOException {
        final List<Item> items = read(utf8(fixture()));

        assertArrayEquals(new byte[] {0, -1}, items.get(1).key());
        assertArrayEquals(utf8("\033[2J"), items.get(1).value());
        assertEquals(fixture(), exportOf(items));
        assertEquals(6, read(utf8(fixture().repeat(2))).size());
        assertTrue(Files.readString(Path.of("../docs/files.md")).contains(fixture()));
    }

    @Test
    void shouldReadTheSameWhenAFileIsCompressed() throws IOException {
        assertEquals(fixture(), exportOf(read(gzip(fixture()))));
        assertEquals(fixture(), exportOf(read(Zstd.compress(utf8(fixture())))));
    }

    @Test
    void shouldReadAllPartsWhenAPipeIsEmptyBetweenJoinedGzipFiles() throws IOException {
        final byte[] part = gzip(fixture());
        final InputStream pipe =
                new SequenceInputStream(new ByteArrayInputStream(part), new ByteArrayInputStream(part));
        assertEquals(6, read(pipe).size());
    }

    @Test
    void shouldNameTheCauseWhenACompressedFileIsCutOff() throws IOException {
        final String line = "{\"key\":\"a\",\"value\":\"b\"}\n";
        for (final byte[] whole : List.of(gzip(line), Zstd.compress(utf8(line)))) {
            for (int length = 4; length < whole.length; length++) {
                final String refusal = refusal(Arrays.copyOf(whole, length));
                assertTrue(refusal.contains("cut off or damaged"), refusal);
            }
        }
        assertTrue(refusal(utf8("PK\3\4")).contains("zip archive"));
    }

    @Test
    void shouldNameTheCauseWhenALaterPartOfACompressedFileIsCutOff() throws IOException {
        final String line = "{\"key\":\"a\",\"value\":\"b\"}\n";
        for (final byte[] part : List.of(gzip(line), Zstd.compress(utf8(line)))) {
            final byte[] joined = ByteBuffer.allocate(3 * part.length)
                    .put(part)
                    .put(part)
                    .put(part)
                    .array();
            for (int length = part.length; length <= joined.length; length++) {
                final byte[] start = Arrays.copyOf(joined, length);
                if (length % part.length == 0) {
                    assertEquals(length / part.length, read(start).size());
                } else {
                    assertTrue(refusal(start).contains("cut off or damaged"), refusal(start));
                }
            }
        }
    }

    @Test
    void shouldReadTheSameWhenAFileIsSavedInAnotherWay() throws IOException {
        final String file = fixture();
        for (final byte[] variant : List.of(
                utf8("\ufeff" + file),
                utf8(file.replace("\n", "\r\n")),
                utf8("\n" + file.replace("\n", "\n \n\n")),
                utf8(file.strip()),
                file.getBytes(StandardCharsets.UTF_16),
                utf8(file.replaceAll("\\{([^,]*),(.*)}", "{ $2 , $1 }")),
                utf8(file.replace("\"42\"", "42")
                        .replace("\"Zoë\"", "\"Zo\\u00eb\",\"expires\":null")
                        .replace("07:08:09.123Z", "09:08:09.123+02:00")),
                utf8(file.replace("123Z", "123+0000")),
                utf8(file.replace("T07:08:09.123Z", " 12:38:09.123 +0530")),
                utf8(file.replace("T07:08:09.123Z", " 05:08:09.123-02")),
                utf8(file.replaceAll(".*\"(format|end)\".*", "")))) {
            assertEquals(file, exportOf(read(variant)));
        }
    }

    @Test
    void shouldRefuseAnExportWhenAnyPartIsMissing() throws IOException {
        final byte[] whole = utf8(fixture().strip());
        for (int length = 0; length < whole.length; length++) {
            final String problem = refusal(Arrays.copyOf(whole, length));
            assertTrue(length < fixture().indexOf('\n') || problem.contains("cut off"), problem);
        }
        for (final String line : fixture().lines().toList()) {
            assertTrue(refusal(utf8(fixture().replace(line, "") + fixture())).contains("export again"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"key":"a"}                                              | needs either value or valueBase64
            {"key":"a","keyBase64":"YQ==","value":""}                | needs either key or keyBase64
            {"key":"","value":""}                                    | empty
            {"key":"a","value":{"b":1}}                              | tojson
            {"key":"a","value":"b","ttl":5}                          | ttl is unknown
            {"key":"a","value":"b","value":"c"}                      | value twice
            {"key":"a","valueBase64":"?"}                            | not Base64
            {"key":"a","value":"\\ud800"}                            | not valid text
            {"key":"a","value":"ë"}                                  | save the file as UTF-8
            {"key":"a","value":"b","atomic":1}                       | true or false
            {"key":"a","value":"b","expires":"2931-01-01T00:00Z"}    | only atomic keys expire
            {"key":"a","value":"","atomic":true,"expires":"noon"}    | with its zone
            {"key":"a","value":"b"}{"key":"c","value":"d"}           | one whole JSON object
            [{"key":"a","value":"b"}]                                | one whole JSON object
            {"format":"quorate-export","version":2}                  | this release reads quorate-export 1
            {"key":"a","value":"LONG"}                               | max-value-bytes
            LONGLONGLONG                                             | longer than 2608 characters
            """)
    void shouldNameLineAndCauseWhenALineIsBad(final String line, final String cause) {
        final String problem =
                refusal(("{\"key\":\"a\",\"value\":\"b\"}\n\n" + line.replace("LONG", "x".repeat(1_000)) + "\n")
                        .getBytes(StandardCharsets.ISO_8859_1));

        assertTrue(problem.startsWith("f, line 3") && problem.contains(cause), problem);
    }

    @Test
    void shouldKeepEveryByteAndShowNoControlWhenKeysAreRandom() throws IOException {
        System.out.println("quorate.seed=" + SEED);
        final Random random = new Random(SEED);
        final Pattern control = Pattern.compile("[\\p{Cc}\\x{2028}\\x{202e}]");
        for (int i = 0; i < 3_000; i++) {
            final int[] points = random.ints(1 + random.nextInt(4), 0, random.nextBoolean() ? 0x100 : 0x2100)
                    .toArray();
            final byte[] key = new String(points, 0, points.length)
                    .getBytes(i % 2 == 0 ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
            final String line = ItemJson.forExport(new Item(Item.Kind.PLAIN, key, key, null, null))
                    .toString();

            assertArrayEquals(key, read(utf8(line)).get(0).key());
            assertFalse(control.matcher(line + SafeText.escaped(key)).find(), line);

            final byte[] damaged = utf8(line);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                assertEquals(1, read(damaged).size());
            } catch (final IOException e) {
                assertTrue(
                        e.getMessage().startsWith(damaged[0] == '\n' || damaged[0] == '\r' ? "f, line 2" : "f, line 1")
                                && !control.matcher(e.getMessage()).find(),
                        e::toString);
            }
        }
    }
}
