package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.quorum.Consistency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation takes the path of the default transport, which lends its event loops to the engine. */
@ExtendWith(QuietLogs.class)
class LentLoopsTest {
    private static final int SEEDS = 3;
    private static final List<TraceType> OF_LOOPS = List.of(
            TraceType.CHECKED_REPLY,
            TraceType.JOINED_FRAME,
            TraceType.LOOP_BORROWED,
            TraceType.LOOP_CALLED,
            TraceType.CHAINED_START);

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "false, 4", "true, 0", "true, 1", "true, 4"})
    @Tag("slow")
    @Tag("full")
    void shouldUseFramesBorrowingAndInboxOnlyWhenLoopsAreLent(final boolean isAtomic, final int loops) {
        final Map<String, Integer> events = new HashMap<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            final SimulationOptions options = SimulationOptions.builder(seed)
                    .consistency(Consistency.LINEARIZABLE)
                    .quorums(3, 2, 2)
                    .spareNodes(0)
                    .load(2, 3, 4, 30)
                    .faults(Set.of())
                    .log(line -> events.merge(line.split(" ", 3)[1], 1, Integer::sum))
                    .build()
                    .withEventLoops(loops);
            assertEquals("", isAtomic ? atomicFailure(options) : plainFailure(options));
        }

        events.keySet().removeIf(word -> !word.matches("[A-Z_]+"));
        final String counts = "seeds below " + SEEDS + ": " + events;
        System.out.println(counts);
        for (final TraceType type : OF_LOOPS) {
            assertEquals(loops > 0, events.containsKey(type.name()), type + " in " + counts);
        }
        assertTrue(
                loops == 0 || 4 * events.get(TraceType.CHECKED_REPLY.name()) > events.get(TraceType.REPLY.name()),
                "only retries, later phases and ring requests may miss the path of frames;  " + counts);
    }

    @Test
    void shouldDrawEveryNumberOfLoopsWhenSeedsDiffer() {
        assertEquals(
                Set.of(0, 1, 2, 3, 4),
                LongStream.range(0, 50)
                        .mapToObj(seed -> plainOptions(seed).eventLoops())
                        .collect(Collectors.toSet()));
    }

    /** For {@code testing/long-suite lent-seeds}. It skips the seeds that draw no loop, so a failure replays by its seed alone. */
    @Test
    @EnabledIfSystemProperty(named = "quorate.lent.seeds", matches = "\\d+")
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void shouldKeepEveryGuaranteeWhenManySeedsLendLoops() {
        final long[] seeds = LongStream.iterate(Long.getLong("quorate.firstSeed", 0), seed -> seed + 1)
                .filter(seed -> plainOptions(seed).eventLoops() > 0)
                .limit(Long.getLong("quorate.lent.seeds"))
                .toArray();

        final String failures = LongStream.of(seeds)
                .parallel()
                .mapToObj(seed -> plainFailure(plainOptions(seed)) + atomicFailure(AtomicSimulation.optionsOf(seed)))
                .collect(Collectors.joining());

        System.out.println(seeds.length + " seeds with lent loops, plain and atomic, from " + seeds[0] + " to "
                + seeds[seeds.length - 1]);
        assertEquals("", failures);
    }

    private static SimulationOptions plainOptions(final long seed) {
        return SimulationOptions.builder(seed)
                .consistency(Consistency.LINEARIZABLE)
                .build();
    }

    private static String plainFailure(final SimulationOptions options) {
        final SimulationFailure failure = SeedRun.of(options).failure();
        return failure == null
                ? ""
                : "plain " + options + ": " + failure.problem() + " "
                        + failure.violations().stream().limit(1).toList() + "\n";
    }

    private static String atomicFailure(final SimulationOptions options) {
        final List<String> violations = AtomicSimulation.run(options).violations();
        return violations.isEmpty() ? "" : "atomic " + options + ": " + violations.get(0) + "\n";
    }
}
