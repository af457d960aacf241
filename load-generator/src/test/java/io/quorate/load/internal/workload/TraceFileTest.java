package io.quorate.load.internal.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceFileTest {
    private static final SpecText SPEC = new SpecText("key-dist", "trace:t", TraceFile.FIX);
    private static final List<String> ENDS = List.of("\n", "\r\n", "\r");
    private static final List<String> HEADS = List.of("", "key", "\"Key index\",", "# taken on day 3");
    private static final List<String> GAPS = List.of("", " \t", ",,", "# 17");
    private static final List<String> FORMS =
            List.of("N", " N \t", "\"N\"", "N,", "N;;", "N.0", "00N", "N\u00a0", "N # hot");

    @TempDir
    private Path temp;

    @Test
    void shouldReadTheSameKeysWhenAFileIsSavedInAnyWay() throws IOException {
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            final int[] keys = random.ints(1 + random.nextInt(20), 0, Integer.MAX_VALUE)
                    .map(key -> key >> random.nextInt(Integer.SIZE))
                    .toArray();
            final String end = any(ENDS, random);
            final StringBuilder text = new StringBuilder(any(HEADS, random));
            for (final int key : keys) {
                text.append(random.nextBoolean() ? end + any(GAPS, random) + end : end)
                        .append(any(FORMS, random).replace("N", Integer.toString(key)));
            }
            text.append(end.repeat(random.nextInt(3)));
            final byte[] bytes = random.nextBoolean()
                    ? text.toString().getBytes(StandardCharsets.UTF_8)
                    : ("\ufeff" + text)
                            .getBytes(random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.UTF_16LE);

            final TraceFile saved =
                    TraceFile.read(SPEC, Files.write(temp.resolve("t"), bytes).toString());

            final KeyPicker picker = saved.picker(Integer.MAX_VALUE);
            for (int i = 0; i < 2 * keys.length; i++) {
                assertEquals(keys[i % keys.length], picker.pick(i, 0, 0), "seed " + seed);
            }
            final String plain = IntStream.of(keys).mapToObj(Integer::toString).collect(Collectors.joining("\n"));
            assertEquals(read(plain).digest(), saved.digest(), "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,234", "1.000", "1 000", "1;2", ",5", "1.5", "1e3", "-1", "user12", "0x10", "2147483648"})
    void shouldRefuseALineWhenItIsNotOneIndex(final String line) {
        assertRefused("line 2, \"" + line + "\"", "\n" + line + "\n3");
    }

    @Test
    void shouldHaveAnotherDigestWhenKeysDiffer() throws IOException {
        final String many = "1\n".repeat(5_000);
        assertNotEquals(read("1\n2").digest(), read("2\n1").digest());
        assertNotEquals(read("1").digest(), read("1\n0").digest());
        assertNotEquals(read(many + "1").digest(), read(many + "2").digest());
    }

    @Test
    void shouldRefuseInFewWordsWhenAFileIsHugeOrNoTrace() throws IOException {
        assertRefused("line 2, is longer than 4096 characters", "1\n" + "7,".repeat(100_000));
        assertRefused("line 1, \"7,7,", "7,".repeat(2_000));
        assertRefused("line 1, \"??\"", "\0\1");
        assertRefused("no line with a number", "key\n\n");
        final String file =
                Files.writeString(temp.resolve("t"), "7\n".repeat(1_001)).toString();
        final String message = assertThrows(IllegalArgumentException.class, () -> TraceFile.read(SPEC, file, 12_000))
                .getMessage();
        assertTrue(message.contains("more than 1000 keys") && message.contains("-Xmx"), message);
    }

    private void assertRefused(final String part, final String text) {
        final String message =
                assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage();
        assertTrue(message.contains(part) && message.length() < 400, message);
    }

    private TraceFile read(final String text) throws IOException {
        return TraceFile.read(SPEC, Files.writeString(temp.resolve("t"), text).toString());
    }

    private static String any(final List<String> choices, final Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
