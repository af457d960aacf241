package io.quorate.ringsource.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.ring.StoreRecord;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class HistoryDocumentTest {

    private static final String FORMAT_1 = """
            {"format": 1, "history": "00000000-0000-0001-0000-000000000002", "origin": "founded", "writeQuorum": 2,
             "purgedUpTo": "ffffffffffffffff", "lossAcceptedMs": 7, "ofALaterRelease": true,
             "stores": [{"member": "a:1", "store": "00000000-0000-0003-0000-000000000004", "generation": 5,
                         "startCount": 6, "start": "0000000000000010"}]}
            """;

    @Test
    void shouldSkipUnknownFieldsWhenTheFormatIsKnown() throws IOException {
        assertEquals(
                new HistoryRecord(
                        new ClusterHistory(new UUID(1, 2), ClusterHistory.Origin.FOUNDED, 2, -1, 7, false, 0, 0, 0),
                        List.of(new StoreRecord("a:1", 3, 4, 5, 6, 16))),
                HistoryDocument.parse(FORMAT_1));
    }

    @Test
    void shouldAskForALaterVersionWhenTheFormatIsLater() {
        final IOException refusal = assertThrows(
                IOException.class, () -> HistoryDocument.parse(FORMAT_1.replace("\"format\": 1", "\"format\": 2")));

        assertTrue(refusal.getMessage().contains("use a later version"), refusal.getMessage());
    }

    @Test
    void shouldReadWhatItWroteAndFailOnlyCleanlyWhenTheTextIsDamaged() throws IOException {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final SplittableRandom random = new SplittableRandom(seed);
        int refusals = 0;
        for (int i = 0; i < 2_000; i++) {
            final HistoryRecord record = any(random);
            final StringBuilder text = new StringBuilder(HistoryDocument.format(record));
            assertEquals(record, HistoryDocument.parse(text.toString()));
            final int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(8), String.valueOf("{}[]\",:-9ex ".charAt(random.nextInt(12))));
            try {
                HistoryDocument.parse(text.toString());
            } catch (final IOException e) {
                refusals++;
            }
        }
        assertTrue(refusals > 0);
    }

    private static HistoryRecord any(final SplittableRandom random) {
        return new HistoryRecord(
                new ClusterHistory(
                        new UUID(random.nextLong(), random.nextLong()),
                        ClusterHistory.Origin.values()[random.nextInt(3)],
                        random.nextInt(4),
                        random.nextLong(),
                        random.nextLong(Long.MAX_VALUE),
                        random.nextBoolean(),
                        0,
                        0,
                        0),
                IntStream.range(0, random.nextInt(4))
                        .mapToObj(i -> new StoreRecord(
                                "node-" + i + ":1",
                                random.nextLong(),
                                random.nextLong(),
                                random.nextInt(1, 9),
                                random.nextLong(1, 99),
                                random.nextLong()))
                        .toList());
    }

    @Test
    void shouldRepeatOnlyALineWhenADocumentIsNoObject() {
        final String huge = "[" + "1,".repeat(100_000) + "1]";
        for (final Executable read :
                List.<Executable>of(() -> HistoryDocument.parse(huge), () -> RingDocument.parse(huge))) {
            assertTrue(assertThrows(IOException.class, read).getMessage().length() < 400);
        }
    }
}
