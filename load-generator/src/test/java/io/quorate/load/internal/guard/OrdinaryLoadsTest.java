package io.quorate.load.internal.guard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.workload.KeyChoice;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationSizes;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.ValueSizes;
import io.quorate.load.internal.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The in-flight cap of whole loads on a Redis server. */
class OrdinaryLoadsTest {

    private static final int DEFAULT_CAP = 200;
    private static final long AMPLE_BYTES = 256L << 20;
    private static final int MAX_VALUE_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 500_000;

    @TempDir
    private Path temp;

    private static int capOf(final Workload workload, final int connections, final long roomBytes) {
        final OperationSizes sizes = OperationSizes.of(workload, 100_000, new IntSummaryStatistics());
        return InFlightCap.of(sizes, connections, true, roomBytes).operations();
    }

    private static Workload drawn(final String mix, final String keys, final String sizes) {
        return Workload.builder()
                .keyCount(10_000)
                .mix(Mix.parse(mix))
                .keyChoice(KeyChoice.parse(keys))
                .valueSizes(ValueSizes.parse(sizes, MAX_VALUE_BYTES))
                .build();
    }

    /** Small gets and sets, one wide multi-get, and one page that is read so often in a row. */
    private Workload replayWithPage(final int readsOfPage) throws IOException {
        final List<String> commands = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            final String key = "\"user:" + i * 7 % 500 + '"';
            commands.add(i % 10 == 0 ? "\"SET\" " + key + " \"" + "v".repeat(200) + '"' : "\"GET\" " + key);
        }
        commands.add(100, "\"SET\" \"page\" \"" + "p".repeat(PAGE_BYTES) + '"');
        commands.add(
                2_000,
                IntStream.range(0, 100)
                        .mapToObj(key -> "\"user:" + key + '"')
                        .collect(Collectors.joining(" ", "\"MGET\" ", "")));
        IntStream.range(0, readsOfPage).forEach(read -> commands.add(3_000, "\"GET\" \"page\""));
        final Path file = Files.write(
                temp.resolve("trace" + readsOfPage),
                commands.stream()
                        .map(command -> "1700000000.000001 [0 10.0.0.5:50000] " + command)
                        .toList());
        final Trace trace = Trace.scan(file, Trace.Limit.NONE, 1L << 30);
        return Workload.builder()
                .replay(new Replay(trace, 1, ValueSizes.fixed(100), true))
                .build();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get=95,put=5|uniform|100",
                "get=95,put=5|zipf:0.99|100000",
                "get=50,put=50|zipf:0.99|lognormal:1000,100000",
                "get=89,put=10,mget:100=1|uniform|20000",
                "get=80,put=10,mget:100=10|uniform|lognormal:1000,100000",
                "get=89,put=10,mget:100=1|zipf:0.99|lognormal:1000,50000",
                "get=80,put=10,mget:10=10|zipf:0.99|lognormal:1000,100000",
                "get=90,mget:100=10|zipf:0.99|lognormal:1000,50000",
                "mget:100=1|uniform|1000"
            })
    void shouldKeepTheDefaultCapWhenALoadIsOrdinaryAndSpaceIsAmple(
            final String mix, final String keys, final String sizes) {
        final int cap = capOf(drawn(mix, keys, sizes), 1, AMPLE_BYTES);
        assertTrue(cap >= DEFAULT_CAP, "the cap is " + cap);
    }

    @Test
    void shouldAllowAMultiGetOnEachConnectionWhenThereAreMany() {
        final int cap = capOf(drawn("get=99,mget:100=1", "uniform", "20000"), 100, AMPLE_BYTES);
        assertTrue(cap * 100L * 20_000 <= AMPLE_BYTES / 2, "the cap is " + cap);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "0, 100", "3, 1"})
    void shouldKeepTheDefaultCapWhenATraceHasOneLongValue(final int readsOfPage, final int connections)
            throws IOException {
        final int cap = capOf(replayWithPage(readsOfPage), connections, AMPLE_BYTES / 8);
        assertTrue(cap >= DEFAULT_CAP, "the cap is " + cap);
    }

    @Test
    void shouldLowerTheCapWhenMissesComeBeforeTheFirstHitOfALongValue() throws IOException {
        final Path file = Files.writeString(
                temp.resolve("misses"), "0,big,3,0,1,get,0\n".repeat(500) + "1,big,3," + PAGE_BYTES + ",1,get,0\n");
        final Replay replay = new Replay(Trace.scan(file, Trace.Limit.NONE, 1L << 30), 1, ValueSizes.fixed(100), true);

        final int cap = capOf(Workload.builder().replay(replay).build(), 1, 50_000_000);
        assertTrue((long) cap * PAGE_BYTES <= 25_000_000, "the cap is " + cap);
    }

    @ParameterizedTest
    @CsvSource({"16, 8000000", "500, 32000000"})
    void shouldLowerTheCapWhenATraceReadsItsLongValueInABurst(final int readsOfPage, final long roomBytes)
            throws IOException {
        final int cap = capOf(replayWithPage(readsOfPage), 1, roomBytes);
        assertTrue((long) cap * PAGE_BYTES <= roomBytes / 2, "the cap is " + cap);
    }
}
