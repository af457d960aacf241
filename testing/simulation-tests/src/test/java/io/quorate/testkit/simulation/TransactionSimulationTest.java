package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("full")
final class TransactionSimulationTest {
    private static final long FIRST = Long.getLong("quorate.firstSeed", 0);
    private static final long SEEDS = Long.getLong("quorate.transaction.seeds", 150);

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void shouldBeStrictlySerializableWhenClientsDieAndNodesFail() {
        final Map<String, Long> counts = new ConcurrentSkipListMap<>();
        final List<String> failures = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .boxed()
                .flatMap(seed -> {
                    final TransactionSimulation run = new TransactionSimulation(seed, seed % 4 != 0).run();
                    run.counts.put(
                            "changes of members", run.cluster.faultCounts().getOrDefault(FaultClass.MEMBER_CHANGE, 0L));
                    run.counts.forEach((what, count) -> counts.merge(what, count, Long::sum));
                    return run.violations.stream()
                            .limit(1)
                            .map(violation -> "seed " + seed + ": " + violation + "; " + run.cluster.faultCounts());
                })
                .toList();

        System.out.println(SEEDS + " seeds from -Dquorate.firstSeed=" + FIRST + ": " + counts);
        assertEquals(List.of(), failures);
        for (final String event : List.of("commits", "retries", "doubts", "deaths", "stalls", "changes of members")) {
            assertTrue(SEEDS == 1 || counts.getOrDefault(event, 0L) > 0, () -> event + " in " + counts);
        }
    }
}
