package io.quorate.cli.internal.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BackupCellsTest {
    private static final String ID = "00".repeat(15);
    private static final String NO_COMMITS = "00000000";

    private final BackupCells cells = new BackupCells();

    /** A cell with the value 0a, whose claim wants to write 0b. */
    private static Item claimed(final String name, final String id) {
        return stored(name, "02" + ID + id + "0000000170" + ID + "00" + "0000000000000000" + "000000010b" + NO_COMMITS);
    }

    private static Item stored(final String name, final String rest) {
        return new Item(
                Item.Kind.TRANSACTIONAL,
                name.getBytes(StandardCharsets.UTF_8),
                HexFormat.of().parseHex("01" + ID + "00" + "000000010a" + rest),
                null,
                null);
    }

    @Test
    void shouldShowTheValueOfAClaimOnlyWhenALaterCellHasItsCommit() {
        assertNull(cells.take(claimed("committed", "01")));
        assertNull(cells.take(claimed("open", "02")));
        assertArrayEquals(
                new byte[] {0x0a},
                cells.take(stored("p", "00" + "00000001" + ID + "01" + "00000000"))
                        .value());

        assertEquals(
                List.of("0b", "0a"),
                cells.rest().stream()
                        .map(item -> HexFormat.of().formatHex(item.value()))
                        .toList());
    }
}
