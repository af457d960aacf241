package io.quorate.load.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.target.NoOpTarget;
import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.ValueSizes;
import io.quorate.load.internal.workload.Workload;
import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("full")
class ReplayAllocationTest {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RATE = 10_000;
    private static final int SECONDS = 12;

    @TempDir
    private Path temp;

    /** Keys and values change their length from line to line. */
    private static String line(final String format, final int number) {
        final int second = number / RATE;
        final String key = "k".repeat(1 + number % 7) + number % 1_000;
        final int size = 30 + number % 50;
        final String operation = List.of("get", "set", "delete").get(number % 3);
        return switch (format) {
            case "csv" -> second + "," + operation + "," + key + "," + size;
            case "twitter" -> second + "," + key + ",20," + size + ",1," + operation + ",60";
            case "cachelib" -> second + "," + key + ",20," + operation + ",1," + size + ",0,60";
            default ->
                second + ".0 [0 a:1] "
                        + List.of("'MGET' 'a' '#'", "'SET' '#' '\\x00v' 'EX' '60'", "'DEL' '#'")
                                .get(number % 3)
                                .replace('\'', '"')
                                .replace("#", key);
        };
    }

    private Trace trace(final String format) throws IOException {
        final Path file = temp.resolve("trace");
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write(format.equals("cachelib") ? "op_time,key,key_size,op,op_count,size,cache_hits,ttl\n" : "");
            for (int number = 0; number < RATE * SECONDS; number++) {
                out.write(line(format, number) + "\n");
            }
        }
        return Trace.scan(file, Trace.Limit.NONE, 1 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "twitter", "cachelib", "monitor"})
    void shouldAllocateNothingPerOperationWhenATraceIsReplayed(final String format) throws IOException {
        final Trace trace = trace(format);
        assertEquals(format, trace.format());
        final Workload workload = Workload.builder()
                .replay(new Replay(trace, 1, ValueSizes.parse("64", 64), false))
                .build();
        final LoadPlan plan = LoadPlan.builder(workload, Schedule.constant(RATE))
                .durationNs(SECONDS * SECOND_NS)
                .maxInFlight(100)
                .build();
        final VirtualClock clock = new VirtualClock();
        final RunRecorder recorder = new RunRecorder();
        final SlotPool pool = new SlotPool(plan, new NoOpTarget(), OperationCheck.NONE, recorder, clock);
        final Pacer pacer = new Pacer(plan, 0, pool, recorder, clock, 0);
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long allocated = Long.MAX_VALUE;
        for (int second = 1; second < SECONDS; second++) {
            final long sentBefore = pacer.sent();
            final long before = threads.getCurrentThreadAllocatedBytes();
            clock.advanceTo(second * SECOND_NS - 1);
            long nextNs = pacer.run();
            while (nextNs <= clock.nanoTime()) {
                nextNs = pacer.run();
            }
            allocated = Math.min(allocated, threads.getCurrentThreadAllocatedBytes() - before);
            assertEquals(RATE, pacer.sent() - sentBefore);
        }

        // A wait for the next block of the file allocates a little.
        assertTrue(allocated < 1_000, "allocated " + allocated + " bytes for " + RATE + " operations");
    }
}
