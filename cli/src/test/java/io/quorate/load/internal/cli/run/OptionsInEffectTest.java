package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run does what its options say, or says that it does not. */
@Timeout(180)
class OptionsInEffectTest {
    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource({
        "run --ops=30k --arrival=constant, duration: 30s",
        "run --ops=30k --duration=10s, duration: 10s",
        "run --ops=30k --closed=2, duration: 86400s",
        "run --workload=ycsb-a, value-size: 1000",
        "run --workload=ycsb-a --value-size=128, value-size: 128",
        "sweep --rates=1k --workload=ycsb-d, value-size: 1000",
        "load --target=127.0.0.1:1 --workload=ycsb-a, value-size: 1000"
    })
    void shouldDecideAnOptionWhenOthersImplyIt(final String line, final String option) {
        assertPrints(option, line);
    }

    @Test
    void shouldPreferTheCommandLineWhenFileAndPresetBothHaveAValueSize() throws IOException {
        final Path file = Files.writeString(temp.resolve("x.yaml"), "workload: ycsb-a\nvalue-size: 64");

        assertPrints("value-size: 64", "run", "--config=" + file);
        assertPrints("value-size: 64", "run --workload=read", "--config=" + file);
        assertPrints("value-size: 1000", "run --workload=ycsb-b", "--config=" + file);
    }

    @Test
    void shouldRepeatTheSameLoadWhenARunRecordedOnlyTheNameOfAYcsbWorkload() throws IOException {
        final Path file = Files.writeString(
                temp.resolve("run.json"),
                "{\"schema\": \"quorate-run/1\", \"config\": {\"workload\": \"ycsb-a\", \"value-size\": \"128\"}}");

        assertPrints("key-dist: zipf:0.99", "run", "--config=" + file);
        assertPrints("value-size: 128", "run", "--config=" + file);
    }

    @Test
    void shouldRefuseWhenTheOperationsTakeLongerThanAnyRun() {
        final Cli.Result result = call("run --ops=1M --rate=0.01 --print-config");

        assertEquals(ExitCode.USAGE, result.exitCode());
        assertTrue(result.err().contains("takes more than 24h"), result.err());
    }

    @Test
    void shouldSaySoWhenTheDurationEndsBeforeTheOperations() {
        final Cli.Result result = run("--ops=1M", "--duration=50ms");

        assertTrue(result.out().contains("--duration=50ms ended the load before --ops=1000000"), result.toString());
    }

    @Test
    void shouldRecordCountRateAndTraceWhenOnlyOperationsLimitTheLoad() throws IOException {
        final Cli.Result result = run("--ops=50", "--key-dist=trace:" + Files.writeString(temp.resolve("t"), "1"));

        final Path file = temp.resolve("run/run.json");
        final Map<String, Object> json = Json.object(Files.readString(file));
        assertFalse(result.out().contains("--ops"), result.toString());
        assertEquals(50, Json.number(json, "load/offered"));
        assertEquals(50_000_000, Json.number(json, "load/measuredNs"));
        assertEquals(64, ((String) Json.at(json, "config/trace-sha256")).length());
        assertPrints("ops: 50", "run", "--config=" + file);
    }

    private Cli.Result run(final String one, final String other) {
        return call(
                "run --target=noop --arrival=constant --warmup=0s --progress=off",
                "--out=" + temp.resolve("run"),
                one,
                other);
    }

    private static void assertPrints(final String option, final String line, final String... more) {
        final Cli.Result result = call(line + " --print-config", more);
        assertTrue(result.out().lines().anyMatch(option::equals), result.toString());
    }

    private static Cli.Result call(final String line, final String... more) {
        final List<String> arguments = new ArrayList<>(List.of(line.split(" ", -1)));
        arguments.addAll(List.of(more));
        return Cli.run(arguments.toArray(String[]::new));
    }
}
