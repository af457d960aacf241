package io.quorate.cli.internal.data;

import io.quorate.transactions.internal.Cell;
import io.quorate.transactions.internal.CellFormat;
import io.quorate.transactions.internal.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds the committed values of transactional keys in backups. A key with a claim waits for the end, since its primary may come later. */
final class BackupCells {
    private final Set<UUID> committed = new HashSet<>();
    private final Map<Item, Cell> claimed = new LinkedHashMap<>();

    /** Takes every cell, whatever its prefix. Returns the key with its value; null if that has none, or is not known yet. */
    @Nullable
    Item take(final Item stored) {
        final Cell cell = CellFormat.decode(new Key(stored.key()), stored.value());
        cell.commits().forEach(commit -> committed.add(commit.id()));
        if (cell.claim() != null) {
            claimed.put(stored, cell);
            return null;
        }
        return itemOf(stored, cell);
    }

    /** After the last cell: the keys that had a claim. */
    List<Item> rest() {
        final List<Item> items = new ArrayList<>();
        claimed.forEach((stored, cell) -> {
            final UUID id = Objects.requireNonNull(cell.claim()).id();
            Optional.ofNullable(itemOf(stored, cell.settled(id, committed.contains(id))))
                    .ifPresent(items::add);
        });
        return items;
    }

    private static @Nullable Item itemOf(final Item stored, final Cell cell) {
        final byte[] value = cell.value();
        return value == null ? null : new Item(stored.kind(), stored.key(), value, stored.version(), null);
    }
}
