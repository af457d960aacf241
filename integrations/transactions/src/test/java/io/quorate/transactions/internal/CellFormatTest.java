package io.quorate.transactions.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.UnsupportedException;
import io.quorate.ring.internal.CellNames;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.transactions.internal.Cell.Claim;
import io.quorate.transactions.internal.Cell.Commit;
import io.quorate.transactions.internal.Cell.Write;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CellFormatTest {
    private static final Key KEY = new Key(new byte[] {'k'});
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());

    /** Format 1. Every later release must read it. */
    private static final String STORED = "01" + "0000000000000001" + "0000000000000002" + "0000000176"
            + "02" + "0000000000000003" + "0000000000000004" + "000000016b" + "0000000000000005" + "0000000000000006"
            + "00000007" + "000001f4" + "ffffffff"
            + "00000001" + "0000000000000008" + "0000000000000009" + "00000001" + "000000016b";

    @Test
    void shouldReadEveryFieldWhenTheCellIsOfFormatOne() {
        final Cell cell = CellFormat.decode(KEY, HexFormat.of().parseHex(STORED));

        assertEquals(new UUID(1, 2), cell.stamp());
        assertArrayEquals(new byte[] {'v'}, cell.value());
        assertEquals(new Claim(new UUID(3, 4), KEY, new UUID(5, 6), 7, 500, new Write(null)), cell.claim());
        assertEquals(List.of(new Commit(new UUID(8, 9), List.of(KEY))), cell.commits());
        assertEquals(STORED, HexFormat.of().formatHex(CellFormat.encode(cell)));
        assertEquals("6bff7472616e73616374696f6e", HexFormat.of().formatHex(CellNames.cellOf(KEY.bytes())));
    }

    @Test
    void shouldGiveTheSameBytesOrRefuseThemWhenTheyAreChanged() {
        System.out.println("seed " + SEED);
        final SeededRandom random = new SeededRandom(SEED);
        for (int i = 0; i < 2_000; i++) {
            final byte[] bytes = CellFormat.encode(anyCell(random));
            assertArrayEquals(bytes, CellFormat.encode(CellFormat.decode(KEY, bytes)));
            assertThrows(
                    UnsupportedException.class,
                    () -> CellFormat.decode(KEY, Arrays.copyOf(bytes, random.below(bytes.length))));

            bytes[random.below(bytes.length)] = (byte) random.next();
            try {
                assertArrayEquals(bytes, CellFormat.encode(CellFormat.decode(KEY, bytes)));
            } catch (final UnsupportedException e) {
                assertTrue(e.getMessage().contains("key \"k\" is damaged"), e::getMessage);
            }
        }
    }

    private static Cell anyCell(final SeededRandom random) {
        final Write write = random.chance(0.5) ? null : new Write(anyValue(random));
        final Claim claim =
                new Claim(anyId(random), KEY, anyId(random), random.below(9_999), random.below(9_999), write);
        final List<Commit> commits = Stream.generate(
                        () -> new Commit(anyId(random), Collections.nCopies(random.below(3), KEY)))
                .limit(random.below(3))
                .toList();
        return new Cell(anyId(random), anyValue(random), random.chance(0.3) ? null : claim, commits);
    }

    private static UUID anyId(final SeededRandom random) {
        return new UUID(random.next(), random.next());
    }

    private static byte[] anyValue(final SeededRandom random) {
        return random.chance(0.3) ? null : random.bytes(random.below(9));
    }
}
