package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.KeyEntry;
import io.quorate.QuorateClient;
import io.quorate.ScanOptions;
import io.quorate.ScanPage;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A cursor belongs to its scan. */
final class ScanCursorsTest {
    private static final int KEYS = 600;

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = filled(cluster.client());
    private final ScanPage<KeyEntry> first =
            client.async().scan("a/", ScanOptions.DEFAULT).join();
    private final ScanOptions resumed = ScanOptions.DEFAULT.after(first.cursor());

    private static QuorateClient filled(final QuorateClient client) {
        client.putAll(IntStream.range(0, KEYS).boxed().collect(Collectors.toMap(i -> "a/" + i, i -> "x".repeat(300))));
        return client;
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldResumeWhenAnotherClientHasTheCursorOfTheSameScan() {
        try (QuorateClient other = cluster.client()) {
            assertEquals(
                    KEYS - first.entries().size(),
                    other.scan("a/", resumed.keysOnly()).count());
        }
    }

    @Test
    void shouldRefuseWhenTheCursorIsOfAnotherPrefixPartKindOrCluster() {
        assertThrows(
                IllegalArgumentException.class, () -> client.scan("b/", resumed).count());
        assertThrows(IllegalArgumentException.class, () -> client.scan("a/", resumed.part(0, 2))
                .count());
        assertThrows(
                IllegalArgumentException.class,
                () -> client.atomic().scan("a/", resumed).count());
        try (QuorateClient other = filled(QuorateClient.connect("quorate+embedded://"))) {
            assertThrows(IllegalArgumentException.class, () -> other.scan("a/", resumed)
                    .count());
        }
    }

    @Test
    void shouldRefuseWhenBothClustersComeFromAUrl() {
        try (QuorateClient one = filled(QuorateClient.connect("quorate+embedded://"));
                QuorateClient other = QuorateClient.connect("quorate+embedded://")) {
            final ScanOptions foreign = ScanOptions.DEFAULT.after(
                    one.scanPage("a/", ScanOptions.DEFAULT).cursor());

            assertThrows(IllegalArgumentException.class, () -> other.scanPage("a/", foreign));
        }
    }

    @Test
    void shouldResumeWhenTheCursorHasFormat1() {
        assertEquals(
                client.scan("a/", ScanOptions.DEFAULT.part(1, 2)).count(),
                client.scan("a/", ScanOptions.DEFAULT.after("1-8000000000000000"))
                        .count());
    }

    @Test
    void shouldRefuseWhenTheCursorIsCutOrItsMarksAreDamaged() {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final String cursor = first.cursor();
        for (int round = 0; round < 50; round++) {
            final char[] chars = cursor.toCharArray();
            chars[cursor.lastIndexOf('-') + random.nextInt(17)] ^= (char) (1 + random.nextInt(127));
            final String damaged =
                    random.nextBoolean() ? new String(chars) : cursor.substring(0, random.nextInt(cursor.length()));

            final String message = assertThrows(
                            IllegalArgumentException.class,
                            () -> client.scan("a/", ScanOptions.DEFAULT.after(damaged))
                                    .count(),
                            damaged)
                    .getMessage();
            assertTrue(message.startsWith("the cursor "), message);
        }
    }
}
