package io.quorate.cli.internal.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands take keys and prefixes both as they are printed and as they are stored. */
final class TypedKeyTest {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());

    private static NodeServer node;
    private static QuorateClient client;
    private static String url;
    private static int count;

    @BeforeAll
    static void start() throws Exception {
        node = NodeServer.builder()
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .warmup(Duration.ZERO)
                .start();
        node.awaitReady(Duration.ofMinutes(1));
        url = "quorate://" + node.name() + "?timeout=30s&dial-timeout=30s";
        client = QuorateClient.connect(url);
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    private static Cli.Result run(final String command, final String... arguments) {
        return Cli.run(Stream.concat(Stream.of((command + " --target=" + url).split(" ", -1)), Stream.of(arguments))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get          | KEY                        | 41
            put          | KEY 1                      | before: 2 bytes
            delete       | KEY                        | before: 2 bytes
            atomic get   | KEY                        | 42
            atomic increment | KEY                    | 43
            keys         | KEY                        | 1 plain key
            export       | KEY                        | exported 1 plain key and 1 atomic key
            delete       | --prefix KEY --yes         | deleted 1 plain key
            delete       | --prefix KEY --yes --atomic | deleted 1 atomic key
            """)
    @Tag("slow")
    @Tag("full")
    void shouldFindTheKeyWhenItIsGivenAsPrintedOrAsStored(
            final String command, final String arguments, final String says) {
        for (final String end : List.of("Shop\\User", "tab\t", "text\\x00")) {
            for (final boolean isPrinted : List.of(true, false)) {
                final String start = count++ + "/";
                client.put(start + end, "41");
                client.atomic().put(start + end, "42");
                final String key = isPrinted ? run("keys", start).out().strip() : start + end;

                run(command, arguments.replace("KEY", key).split(" ", -1)).expect(ExitCode.OK, says);
            }
        }
    }

    @Test
    void shouldRefuseUntilTheAdviceIsTakenWhenBothReadingsAreStored() {
        client.put("both\\x09", "text");
        client.put("both\t", "byte");

        run("delete", "--prefix", "both\\x09", "--yes").expect(ExitCode.USAGE, "for the first");
        final Cli.Result refused = run("delete", "both\\x09").expect(ExitCode.USAGE, "for the first");

        assertEquals(
                List.of("text", "byte"),
                Pattern.compile("'(.*?)'")
                        .matcher(refused.err())
                        .results()
                        .map(advice -> run("get", "--raw", advice.group(1)).out())
                        .toList());
    }

    @Test
    void shouldWriteTheTextAndNameTheOtherReadingWhenNeitherIsStored() {
        client.put("buildd/kept", "text");
        run("delete", "--prefix", "build\\x64", "--yes");
        assertTrue(client.get("buildd/kept").found());

        run("put", "n\\x09", "text").expect(ExitCode.OK, "use --key-hex 6e09");
        assertTrue(client.get("n\\x09").found());
        assertFalse(client.get("n\t").found());

        run("put", "--key-hex", "6e09", "byte").expect(ExitCode.OK, "before: nothing");
        assertTrue(client.get("n\t").found());
    }

    @Test
    void shouldRefuseALockWhenItsNameIsThePrintedFormOfALease() {
        final var lease = client.atomic()
                .acquire("job\\a", Duration.ofMinutes(1), Duration.ZERO)
                .orElseThrow();

        run("lock", "--wait=0s", "job\\x5ca", "--", "true").expect(ExitCode.USAGE, "as it is stored");
        run("lock", "--wait=0s", "job\\a", "--", "true").expect(ExitCode.LEASE_TAKEN, "holds the lease");
        lease.close();
    }

    @Test
    void shouldFindTheStoredKeyWhenKeysAreRandom() {
        System.out.println("quorate.seed=" + SEED);
        final Random random = new Random(SEED);
        final String letters = "\\\\xx05cFg\t\u00eb\u202e";
        for (int i = 0; i < 5_000; i++) {
            final StringBuilder text = new StringBuilder();
            random.ints(1 + random.nextInt(8), 0, letters.length()).forEach(at -> text.append(letters.charAt(at)));
            final byte[] stored = text.toString().getBytes(StandardCharsets.UTF_8);
            assertArrayEquals(stored, new TypedKey(text.toString()).choose(reading -> Arrays.equals(reading, stored)));

            stored[0] = i % 2 == 0 ? stored[0] : (byte) random.nextInt();
            assertArrayEquals(
                    stored, new TypedKey(SafeText.escaped(stored)).choose(reading -> Arrays.equals(reading, stored)));
        }
    }
}
