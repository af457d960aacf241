package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Signals;
import io.quorate.load.internal.Json;
import io.quorate.testkit.internal.Poll;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How commands that make load end: with what a script can tell apart, and with their results. */
@Timeout(300)
class ExitCodesTest {

    private static final String NOBODY = "--target=127.0.0.1:1";
    private static final int TRIES = 5;
    private static final long PATIENCE_S = 60;

    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0|--target=sim:service=1ms --slo=p99<20s,errors<50%",
                "0|--target=sim:service=1ms",
                "1|--target=sim:service=20ms --slo=p99<1ms",
                "1|--target=sim:service=20ms --slo=errors<50%,throughput>1M",
                "1|--target=sim:service=2s --max-in-flight=1 --overload=abort",
            })
    @Tag("slow")
    @Tag("full")
    void shouldTellWhetherARunAchievedWhatItShould(final int exitCode, final String options) throws IOException {
        Cli.Result result = run(0, options);
        for (int i = 1; i < TRIES && result.exitCode() == ExitCode.RATE_NOT_HELD; i++) {
            // The machine was too busy to send in time, which takes precedence over what was missed.
            result = run(i, options);
        }
        assertEquals(exitCode, result.exitCode(), result.toString());
        assertHasResults(latest(), result);
    }

    /** A run waits 10 s for what is under way at its end. What it makes of that is in {@code RunExitCodeTest} too. */
    @Test
    @Tag("slow")
    @Tag("full")
    void shouldFailWhenNothingIsAnswered() throws IOException {
        shouldTellWhetherARunAchievedWhatItShould(ExitCode.FAILED, "--target=sim:service=60s --timeout=200ms");
    }

    private Cli.Result run(final int number, final String options) {
        return load(
                "run",
                options + " --rate=50 --arrival=constant --duration=1s --warmup=0s --out="
                        + temp.resolve("run-" + number));
    }

    private Path latest() {
        Path latest = temp.resolve("run-0");
        for (int i = 1; i < TRIES && Files.exists(temp.resolve("run-" + i)); i++) {
            latest = temp.resolve("run-" + i);
        }
        return latest;
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"--slo=p99<1us", "--slo=errors<50%"})
    @Tag("full")
    void shouldSayThatTheRateWasNotHeldBeforeWhatWasMissed(final String objective) throws IOException {
        final Path out = temp.resolve("run");
        final Cli.Result result =
                load("run", tooFast() + " --rate=200k --duration=100ms --warmup=0s " + objective + " --out=" + out);

        assertEquals(ExitCode.RATE_NOT_HELD, result.exitCode(), result.toString());
        assertTrue(result.out().contains("verdict: INVALID"), result.out());
        assertHasResults(out, result);
    }

    /** 3 GB in a second and more, letter by letter, which no thread writes. */
    private static String tooFast() {
        return "--target=noop --mix=put=1 --binary --value-size=100000 --pacers=1";
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldSayThatAPromiseWasBrokenBeforeWhatWasMissed() throws IOException {
        final Path out = temp.resolve("run");
        try (TestNodes nodes = TestNodes.faulty(3, ForgetfulEngine::new)) {
            final Cli.Result result = load(
                    "run",
                    "--target=" + nodes.target()
                            + " --dial-timeout=60s --timeout=30s --mix=get=50,put=50 --rate=200 --duration=1s --warmup=0s"
                            + " --slo=p99<1us --out=" + out);

            assertEquals(ExitCode.VIOLATION, result.exitCode(), result.toString());
            assertTrue(result.out().contains("slo p99<1us: MISSED"), result.out());
            assertHasResults(out, result);
            final long violations =
                    Json.number(Json.object(Files.readString(out.resolve("run.json"))), "check/violations");
            assertTrue(violations > 0);
            assertEquals(
                    Math.min(1_000, violations),
                    Files.readAllLines(out.resolve("violations.jsonl")).size());

            final Cli.Result verified = Cli.run("verify", out.toString());
            assertEquals(ExitCode.VIOLATION, verified.exitCode(), verified.toString());
        }
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldNotCallItAViolationThatAClockWasAhead() throws IOException {
        final Path out = temp.resolve("run");
        try (TestNodes nodes = TestNodes.start(3)) {
            final Version ahead = new Version(HybridLogicalClock.of(System.currentTimeMillis() + 600_000, 0), 1);
            for (int i = 0; i < 60; i++) {
                nodes.plant(i % 3, String.format(Locale.ROOT, "load-%010d", i / 3), "x".repeat(128), ahead);
            }
            final Cli.Result result = load(
                    "run",
                    "--target=" + nodes.target()
                            + " --overwrite --write-order=clock"
                            + " --dial-timeout=60s --timeout=30s --mix=get=50,put=50 --rate=200 --duration=1s --warmup=0s --out="
                            + out);

            assertTrue(
                    result.exitCode() == ExitCode.OK || result.exitCode() == ExitCode.RATE_NOT_HELD, result.toString());
            assertTrue(result.out().contains("check regular: 0 reads judged\n"), result.out());
            assertTrue(result.out().contains("wrote with a clock that is ahead"), result.out());
            assertTrue(
                    result.out()
                            .contains(", the newest dated " + ahead.toString().substring(0, 19)),
                    result.out());
            assertTrue(Json.number(Json.object(Files.readString(out.resolve("run.json"))), "check/hiddenWrites") > 0);
            assertEquals(ExitCode.OK, Cli.run("verify", out.toString()).exitCode());

            final Cli.Result loaded = load(
                    "load",
                    "--target=" + nodes.target() + " --overwrite --write-order=clock --dial-timeout=60s --out="
                            + temp.resolve("load"));
            assertEquals(ExitCode.FAILED, loaded.exitCode(), loaded.toString());
            assertTrue(loaded.err().contains("20 of them already had a newer version"), loaded.err());

            load("load", "--target=" + nodes.target() + " --overwrite --dial-timeout=60s --out=" + temp.resolve("next"))
                    .expect(ExitCode.CANNOT_CONNECT, "reset-clock");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --slo=p99<1us --rate=100 --duration=10m",
                "search --slo=p99<9s --probe=10m",
                "sweep --rates=100 --duration=10m"
            })
    @Tag("slow")
    void shouldKeepWhatItHasWhenItIsInterrupted(final String command) throws Exception {
        final Path out = temp.resolve("run");
        // Either is written once the signal is listened to.
        final Path started = out.resolve(command.startsWith("run") ? "hist.hlog" : "probes.csv");
        final Thread interrupter = new Thread(() -> interrupt(started));
        interrupter.start();
        final String[] words = command.split(" ", 2);
        final Cli.Result result = load(words[0], words[1] + " --target=sim:service=1ms --warmup=0s --out=" + out);
        interrupter.join();

        assertEquals(ExitCode.INTERRUPTED, result.exitCode(), result.toString());
        if (command.startsWith("run")) {
            assertHasResults(out, result);
            assertEquals(
                    "interrupted",
                    Json.object(Files.readString(out.resolve("run.json"))).get("state"));
        } else {
            assertTrue(result.out().contains("loads: " + started + ", exit code 130"), result.toString());
        }
    }

    private static void interrupt(final Path started) {
        try {
            if (Poll.withinSeconds(PATIENCE_S, () -> size(started) > 0)) {
                Program.signal(ProcessHandle.current().pid(), Signals.TERMINATE);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long size(final Path file) {
        try {
            return Files.exists(file) ? Files.size(file) : 0;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldSayThatTheKeysCouldNotBeWritten() throws IOException {
        try (TestNodes nodes = TestNodes.start(3)) {
            nodes.stop(1);
            nodes.stop(2);
            for (final String command : new String[] {"run", "search --slo=p99<1s", "sweep --rates=10"}) {
                final Path out = temp.resolve(command.split(" ", 2)[0]);
                final Cli.Result result = load(
                        command,
                        // A single one, since there is a pause before each key is tried again.
                        "--keys=1 --target=" + nodes.target()
                                + " --dial-timeout=60s --timeout=1s --attempt-timeout=500ms --out=" + out);

                assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
                assertTrue(result.err().contains("quorate: the keys could not be written: "), result.err());
                assertFalse(Files.exists(out), "no load was made");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "search --slo=p99<1s", "sweep --rates=10"})
    @Tag("slow")
    void shouldSayThatItCannotConnect(final String command) {
        final Cli.Result result = load(command, NOBODY + " --dial-timeout=100ms --out=" + temp.resolve("run"));

        assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
        assertTrue(result.err().contains("127.0.0.1:1"), result.err());
        assertFalse(result.err().contains("\tat "), "no stack trace: " + result);
        assertFalse(Files.exists(temp.resolve("run")), "a run that did not begin leaves nothing behind");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run --rate=0", "search --slo=p99", "sweep --rates=fast"})
    void shouldSayThatItWasAskedWrongly(final String command) {
        final Path out = temp.resolve("run");
        final Cli.Result result = load(command, "--target=noop --out=" + out);

        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertFalse(Files.exists(out), "nothing may be written");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0|--target=sim:service=1ms --from=20 --max=20 --slo=p99<20s",
                // So slow that what a busy machine adds does not count.
                "1|--target=sim:service=80ms --from=20 --max=20 --slo=p99<1ms",
            })
    @Tag("full")
    void shouldTellWhatASearchFound(final int exitCode, final String options) throws IOException {
        Cli.Result result = search(0, options);
        for (int i = 1; i < TRIES && result.exitCode() == ExitCode.RATE_NOT_HELD; i++) {
            result = search(i, options);
        }
        assertEquals(exitCode, result.exitCode(), result.toString());
    }

    private Cli.Result search(final int number, final String options) {
        return load(
                "search",
                options + " --probe=1s --settle=1s --confirm=1x1s --warmup=0s --out=" + temp.resolve("run-" + number));
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"search --from=30k --slo=p99<1s --probe=1s", "sweep --rates=30k --duration=1s"})
    @Tag("full")
    void shouldSayThatTheGeneratorIsTheLimit(final String command) throws IOException {
        final Path out = temp.resolve("run");
        final Cli.Result result =
                load(command, tooFast() + " --max-in-flight=1000 --warmup=0s --settle=1s --out=" + out);

        assertEquals(ExitCode.RATE_NOT_HELD, result.exitCode(), result.toString());
        assertTrue(Files.readAllLines(out.resolve("probes.csv")).size() > 1, "the probe is told of");
    }

    /** As every load of these tests: small, and with nothing on the screen. */
    private static Cli.Result load(final String command, final String options) {
        final List<String> args = new ArrayList<>(List.of(command.split(" ", -1)));
        args.addAll(List.of(options.split(" +", -1)));
        args.addAll(List.of("--seed=1", "--progress=off"));
        if (!options.contains("--keys=")) {
            args.add("--keys=20");
        }
        return Cli.run(args.toArray(String[]::new));
    }

    private static void assertHasResults(final Path folder, final Cli.Result result) throws IOException {
        final Map<String, Object> json = Json.object(Files.readString(folder.resolve("run.json")));
        assertEquals(result.exitCode(), (int) Json.number(json, "verdict/exitCode"));
        assertEquals(List.of(), json.get("problems"));
        assertTrue(result.out().contains("run folder: " + folder + ", exit code " + result.exitCode()), result.out());
        for (final String file : new String[] {"hist.hlog", "timeline.csv", "summary.csv", "report.html"}) {
            assertTrue(size(folder.resolve(file)) > 0, file);
        }
    }
}
