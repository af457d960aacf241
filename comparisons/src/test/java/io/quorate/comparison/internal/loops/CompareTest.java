package io.quorate.comparison.internal.loops;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 3, unit = TimeUnit.MINUTES)
class CompareTest {

    @TempDir
    private Path directory;

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldMeasureEverySideWhenThroughputIsCompared() throws Exception {
        final List<Map<String, Object>> rows = run(
                "throughput",
                "--rounds 2 --warm-up-rounds 0 --seconds 0.05 --in-flight 4 --ops get,put --sides"
                        + " quorate-direct,quorate-direct-tls,"
                        + "quorate-direct-blocking,"
                        + "quorate-stream,quorate-unary,tuned-unary,tuned-unary-no-deadline,default-unary,node-tcp,minimal-tcp,minimal-tcp-polling"
                        + " --reference tuned-unary");
        assertEquals(2 * 11, rows.size());
        // It is counted in steps, which are longer than some of these measurements.
        assertTrue(
                rows.stream()
                                .mapToDouble(row -> number(map(row, "median"), "clientCpuNsPerOp"))
                                .sum()
                        > 0,
                rows::toString);
        for (final Map<String, Object> row : rows) {
            assertEquals(2, list(row, "samples").size(), row::toString);
            assertTrue(number(map(row, "median"), "opsPerSecond") > 0, row::toString);
            if (row.get("side").equals("tuned-unary")) {
                assertEquals(1.0, row.get("ratio"));
            }
        }
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldTakeLargeValuesAndOtherClustersWhenAskedFor() throws Exception {
        final List<Map<String, Object>> rows = run(
                "throughput",
                "--rounds 1 --warm-up-rounds 0 --seconds 0.05 --in-flight 2 --ops put,get --value-bytes 1048576"
                        + " --replicas 5 --sides quorate-stream,node-tcp");
        assertEquals(2 * 2, rows.size());
        assertTrue(rows.stream().allMatch(row -> row.containsKey("median")), rows::toString);
    }

    @Test
    void shouldNameTheFaultWhenAnOptionIsWrong() {
        checkRefused("--nonsense", "Unknown option: '--nonsense'");
        checkRefused("--rounds", "Missing required parameter for option '--rounds'");
        checkRefused("--rounds 0", "--rounds=0 must be 1");
        checkRefused("--rounds 1 --rounds 2", "only once");
        checkRefused("--seconds x", "--seconds=x");
        checkRefused("--sides node-tcp,foo", "no side foo");
        checkRefused("--sides node-tcp --reference tuned-unary", "none of the sides");
        checkRefused("--ops delete", "--ops=[delete]");
        checkRefused("--replicas 5 --sides tuned-unary", "--replicas=5");
        checkRefused("--value-bytes 100,10 --sides minimal-tcp", "--value-bytes=100,10 with minimal-tcp");
        checkRefused("--warm-up-seconds 0", "--warm-up-seconds=0");
    }

    @Test
    void shouldHaveDefaultsWhenNothingIsGiven() {
        final CompareOptions options = CompareOptions.parse();
        assertEquals(List.of(1, 16, 128), options.inFlight());
        assertEquals("node-tcp", options.reference());
        assertEquals(
                "quorate-stream",
                CompareOptions.parse("--sides", "node-tcp,quorate-stream").reference());
    }

    private List<Map<String, Object>> run(final String kind, final String args) throws Exception {
        final Path file = directory.resolve(kind + ".json");
        assertTrue(Compare.run(CompareOptions.parse((args + " --json " + file).split(" "))));
        return list(map(new Gson().fromJson(Files.readString(file), Object.class)), kind).stream()
                .map(CompareTest::map)
                .toList();
    }

    private static void checkRefused(final String args, final String told) {
        final IllegalArgumentException fault =
                assertThrows(IllegalArgumentException.class, () -> CompareOptions.parse(args.split(" ")));
        assertTrue(fault.getMessage().contains(told), fault::getMessage);
    }

    private static Map<String, Object> map(final Map<String, Object> row, final String name) {
        return map(row.get(name));
    }

    @SuppressWarnings("unchecked") // JSON objects have strings as names.
    private static Map<String, Object> map(final Object value) {
        return (Map<String, Object>) value;
    }

    private static List<?> list(final Map<String, Object> row, final String name) {
        return (List<?>) row.get(name);
    }

    private static double number(final Map<String, Object> row, final String name) {
        return (Double) row.get(name);
    }
}
