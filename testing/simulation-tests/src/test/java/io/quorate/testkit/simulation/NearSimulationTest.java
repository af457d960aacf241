package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.metrics.Counter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The promise of local copies, amid every fault. */
@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("full")
final class NearSimulationTest {
    private static final long FIRST = Long.getLong("quorate.firstSeed", 0);
    private static final long SEEDS = Long.getLong("quorate.near.seeds", 150);

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void shouldMissNoOldWriteWhenAnyFaultsStrike() {
        final LongAdder reads = new LongAdder();
        final LongAdder witnessed = new LongAdder();
        final LongAdder gaps = new LongAdder();
        final Set<FaultClass> struck = ConcurrentHashMap.newKeySet();
        final List<String> failures = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .unordered()
                .boxed()
                .flatMap(seed -> {
                    final NearSimulation run = new NearSimulation(seed).run();
                    reads.add(run.reads);
                    witnessed.add(run.witnessedReads);
                    run.cluster.clients().stream()
                            .filter(ClientProcess::hasStarted)
                            .forEach(
                                    client -> gaps.add(client.engine().metrics().value(Counter.FEED_GAPS)));
                    struck.addAll(run.cluster.faultCounts().keySet());
                    return run.violations.stream()
                            .limit(1)
                            .map(violation -> "seed " + seed + ": " + violation + "; " + run.cluster.faultCounts());
                })
                .peek(System.out::println)
                .limit(1)
                .toList();
        System.out.println(SEEDS + " seeds from -Dquorate.firstSeed=" + FIRST + ": " + reads + " reads, " + witnessed
                + " by witnesses, " + gaps + " gaps");

        assertEquals(List.of(), failures);
        assertTrue(
                SEEDS == 1
                        || (witnessed.sum() > reads.sum() / 10
                                && gaps.sum() > 0
                                && struck.size() == FaultClass.values().length),
                struck::toString);
    }
}
