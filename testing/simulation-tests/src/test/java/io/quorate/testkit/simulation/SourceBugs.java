package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Named;

/** The bugs of all areas, under names such as {@code atomic/NO_FENCE}. */
final class SourceBugs {

    private static final List<Map.Entry<String, List<SourceBug>>> AREAS = List.of(
            Map.entry("accident", AccidentBugs.ALL),
            Map.entry("atomic", AtomicBugs.ALL),
            Map.entry("batch", BatchBugs.ALL),
            Map.entry("catchUp", CatchUpBugs.ALL),
            Map.entry("cluster", ClusterBugs.ALL),
            Map.entry("limiter", LimiterBugs.ALL),
            Map.entry("near", NearBugs.ALL),
            Map.entry("recordCache", RecordCacheBugs.ALL),
            Map.entry("scan", ScanBugs.ALL),
            Map.entry("set", SetBugs.ALL),
            Map.entry("transaction", TransactionBugs.ALL),
            Map.entry("turn", TurnBugs.ALL),
            Map.entry("write", WriteBugs.ALL));

    private SourceBugs() {}

    static List<Named<SourceBug>> all() {
        return AREAS.stream()
                .flatMap(area -> area.getValue().stream().map(bug -> Named.of(area.getKey() + '/' + bug.name(), bug)))
                .toList();
    }

    /** Takes areas and single bugs, separated by commas. */
    static List<Named<SourceBug>> select(final String names) {
        final List<Named<SourceBug>> selected = new ArrayList<>();
        for (final String name : names.split(",", -1)) {
            final List<Named<SourceBug>> matches = all().stream()
                    .filter(bug -> bug.getName().equals(name) || bug.getName().startsWith(name + '/'))
                    .toList();
            assertFalse(
                    matches.isEmpty(),
                    () -> "'" + name + "' names no bug: give AREA or AREA/BUG, with an area of "
                            + AREAS.stream().map(Map.Entry::getKey).toList());
            selected.addAll(matches);
        }
        return selected;
    }
}
