package io.quorate.load.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.record.Pace;
import io.quorate.load.internal.workload.ArrivalProcess;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.RateProfile;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for a warm load, on made-up seconds. */
class SteadinessTest {

    private static final long SECOND_NS = 1_000_000_000;
    private static final long MS_NS = 1_000_000;

    @ParameterizedTest
    @CsvSource({
        // closed, operations needed, succeeded, median in us, compilers in ms: steady after which second
        "true,  0,    900 900 900 900 900 900, 9 9 9 9 9 9, 0 0 0 0 0 0,         2",
        "true,  0,    900 900 900 900 900 900, 9 9 9 9 9 9, 900 900 900 0 0 0,   5",
        "true,  0,    100 200 400 800 810 790, 9 9 9 9 9 9, 900 0 0 0 0 0,       6",
        "false, 0,    900 900 900 900 900 900, 9 6 3 3 3 3, 900 0 0 0 0 0,       5",
        "false, 3000, 900 900 900 900 900 900, 9 9 9 9 9 9, 0 0 0 0 0 0,         4",
        "false, 0,    0 0 0 0 0 0,             0 0 0 0 0 0, 900 0 0 0 0 0,       3",
        "true,  0,    900 900 900 900 900 900, 9 9 9 9 9 9, 0 900 0 900 0 900,   0",
        // A measurement would call that still warming up.
        "true,  0,    900 900 900, 9 9 9, 120 120 120, 0",
    })
    void shouldBeSteadyWhenCompilersAreIdleAndNothingGetsFaster(
            final boolean isClosed,
            final long needed,
            final String succeeded,
            final String medians,
            final String compiling,
            final int expected) {
        final Steadiness steadiness = new Steadiness(isClosed, needed, 0);
        long operations = 0;
        long compilingNs = 0;
        int steadyAfter = 0;
        for (int i = 0; i < numbers(succeeded).length && steadyAfter == 0; i++) {
            operations += numbers(succeeded)[i];
            compilingNs += numbers(compiling)[i] * MS_NS;
            final Pace pace = new Pace(numbers(succeeded)[i], numbers(medians)[i] * 1_000);
            steadyAfter = steadiness.isSteadyAfter((i + 1) * SECOND_NS, operations, pace, compilingNs) ? i + 1 : 0;
        }
        assertEquals(expected, steadyAfter);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1k|5 5 5 5 5 5|500|",
                "1k|5 5 5 5 5 5|3000|JIT compilers used 50% of a processor (limit 10%)",
                "1k|8 8 6 5 4 4|0|the median operation was 2.00 times as fast in the last third as in the first (limit 1.3)",
                "1k|4 4 5 6 8 8|0|",
                "9k:3s,1k|8 8 8 4 4 4|0|",
            })
    void shouldNameTheSignsWhenAMeasurementWasStillWarmingUp(
            final String steps, final String medians, final long compilingMs, final String sign) {
        final LoadPlan plan = LoadPlan.builder(
                        new Workload(1, Mix.parse("get=1"), 10, 0),
                        Schedule.of(ArrivalProcess.CONSTANT, 1, RateProfile.parseSteps(steps)))
                .durationNs(6 * SECOND_NS)
                .build();
        final AtomicLong compilingNs = new AtomicLong(99 * SECOND_NS);
        final WarmthWatch watch = new WarmthWatch(plan, compilingNs::get);
        watch.startMeasuring();
        for (int i = 0; i < 6; i++) {
            watch.second(
                    new LoadProgress(LoadProgress.Phase.LOAD, (i + 1) * SECOND_NS, 0, 0, 0, false),
                    new Pace(1_000, numbers(medians)[i] * 1_000));
        }
        compilingNs.addAndGet(compilingMs * MS_NS);

        assertEquals(
                sign == null ? List.of() : List.of(sign),
                watch.end(null, 6 * SECOND_NS).signs());
    }

    @Test
    void shouldCountOnlyCompilerThreadsWhenItWatchesOtherProcesses(@TempDir final Path proc) throws IOException {
        final Path compiler = thread(proc, 2, "C2 CompilerThre", 30, 4);
        thread(proc, 3, "a) b", 500, 500);
        final Compilers compilers = new Compilers(proc, List.of(1L, 404L));

        assertEquals(340 * MS_NS, compilers.othersNs());
        Files.delete(compiler);
        assertEquals(340 * MS_NS, compilers.othersNs());
    }

    private static Path thread(final Path proc, final int id, final String name, final int user, final int system)
            throws IOException {
        return Files.writeString(
                Files.createDirectories(proc.resolve("1/task/" + id)).resolve("stat"),
                id + " (" + name + ") S 1 1 1 0 -1 4194368 9 0 0 0 " + user + " " + system + " 0 0 20 0\n");
    }

    private static long[] numbers(final String text) {
        return Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray();
    }
}
