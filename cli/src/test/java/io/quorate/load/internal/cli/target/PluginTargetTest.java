package io.quorate.load.internal.cli.target;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.plugin.MemoryPlugin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every command that makes a load, on a target that only a plugin knows. */
@Timeout(120)
class PluginTargetTest {

    private static final String LOGIN = "memory://ann:" + MemoryPlugin.ENCODED_PASSWORD + "@";

    @TempDir
    private Path temp;

    private Path jar;
    private String server;

    @BeforeEach
    void install() throws IOException {
        jar = MemoryPlugin.jar(temp.resolve("plugins"));
        // The servers of this JVM are told apart by their addresses.
        server = "test-" + temp.getFileName() + ":1";
    }

    private Cli.Result run(final String command, final String options, final String... more) {
        final List<String> args = new ArrayList<>(List.of(
                command,
                "--plugin-path=" + jar,
                "--target=" + LOGIN + server + options,
                "--keys=100",
                "--progress=off",
                "--out=" + temp.resolve(command)));
        args.addAll(List.of(more));
        return Cli.run(args.toArray(String[]::new));
    }

    private Cli.Result load(final String options, final String... more) {
        final List<String> args =
                new ArrayList<>(List.of("--rate=500", "--warmup=0s", "--duration=1s", "--mix=get=50,put=50"));
        args.addAll(List.of(more));
        return run("run", options, args.toArray(String[]::new));
    }

    @Test
    void shouldWriteLargeValuesAndShowWarningsWhenTheTargetHasThem() {
        final Cli.Result result = Cli.run(
                "load",
                "--plugin-path=" + jar,
                "--target=" + LOGIN + server + "?largest=2000000&flaw=stale",
                "--keys=1",
                "--value-size=1400k",
                "--progress=off",
                "--out=" + temp.resolve("large"));

        assertEquals(ExitCode.OK, result.exitCode(), result.toString());
        assertTrue(result.err().contains("warning: values may be stale"), result.toString());
    }

    private JsonObject json() throws IOException {
        return JsonParser.parseString(Files.readString(temp.resolve("run/run.json")))
                .getAsJsonObject();
    }

    /** A machine that is too busy to start operations in time says so by 5. */
    private static void assertGood(final Cli.Result result) {
        assertTrue(result.exitCode() == ExitCode.OK || result.exitCode() == ExitCode.RATE_NOT_HELD, result.toString());
    }

    private void assertNoPassword(final Cli.Result result) throws IOException {
        for (final String secret : new String[] {MemoryPlugin.PASSWORD, MemoryPlugin.ENCODED_PASSWORD, "s3cret"}) {
            assertFalse(result.toString().contains(secret), result.toString());
            try (Stream<Path> files = Files.walk(temp)) {
                for (final Path file : files.filter(Files::isRegularFile).toList()) {
                    assertTrue(
                            file.equals(jar)
                                    || !Files.readString(file, StandardCharsets.ISO_8859_1)
                                            .contains(secret),
                            () -> file + " holds the password");
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldReportTargetPromiseAndFactsButNoPassword() throws IOException {
        final Cli.Result result = load("/space");

        assertGood(result);
        final JsonObject config = json().getAsJsonObject("config");
        assertEquals("memory://ann@" + server + "/space", config.get("target").getAsString());
        assertEquals("atomic", config.get("check").getAsString());
        assertFalse(config.has("read-quorum"), "an option that means nothing to the target");
        assertEquals(
                JsonParser.parseString("{'name': 'memory://ann@" + server
                        + "/space', 'promise': 'linearizable', 'facts': {'persistence': 'none', 'version': '1.2.3'}, 'runNumber': "
                        + json().getAsJsonObject("load").get("runNumber") + "}"),
                json().get("target"));
        assertNoPassword(result);
    }

    @Test
    void shouldFindViolationsWhenAPromiseIsBroken() throws IOException {
        final Cli.Result result = load("?flaw=forgets");

        assertEquals(ExitCode.VIOLATION, result.exitCode(), result.toString());
        assertTrue(Files.size(temp.resolve("run/violations.jsonl")) > 0);
    }

    @Test
    void shouldMeasureStalenessWhenNothingElseIsPromised() throws IOException {
        final Cli.Result result = load("?flaw=stale");

        assertGood(result);
        final JsonObject check = json().getAsJsonObject("check");
        assertFalse(check.get("promised").getAsBoolean());
        assertTrue(check.get("stale").getAsLong() > 0, check.toString());
    }

    @Test
    @Tag("slow")
    void shouldLoadRunAndVerifyTheSameKeys() throws IOException {
        final Cli.Result loaded = run("load", "", "--seed=7", "--sample=100");
        assertEquals(ExitCode.OK, loaded.exitCode(), loaded.toString());
        assertNoPassword(loaded);

        assertGood(load("", "--seed=7", "--loaded"));

        final String run = temp.resolve("run").toString();
        final Cli.Result wrong = Cli.run("verify", "--plugin-path=" + jar, run);
        assertEquals(ExitCode.CANNOT_CONNECT, wrong.exitCode(), wrong.toString());
        assertTrue(wrong.err().contains("refuses this password"), wrong.err());
        final Cli.Result verified = Cli.run("verify", "--plugin-path=" + jar, "--target=" + LOGIN + server, run);
        assertEquals(ExitCode.OK, verified.exitCode(), verified.toString());
        assertTrue(verified.out().contains("100 keys read back"), verified.out());
        assertNoPassword(verified);
    }

    @Test
    @Tag("slow")
    void shouldSweep() throws IOException {
        final Cli.Result result = run("sweep", "", "--rates=200", "--duration=1s", "--settle=1s", "--warmup=0s");

        assertGood(result);
        assertTrue(Files.readString(temp.resolve("sweep/sweep.json")).contains("\"version\": \"1.2.3\""));
        assertNoPassword(result);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "?flaws=none|--rate=1|there is no option flaws of memory://: did you mean flaw?",
                "?flaw=big|--rate=1|flaw=big must be none, forgets, stale or nodeletes",
                "?flaw=nodeletes|--mix=delete=1|--mix=delete=1 has deletes, which memory://ann@",
                "?largest=200|--value-size=201|--value-size must be at most 200 for memory://",
                "?largest=2000000|--value-size=2000001|--value-size must be at most 2000000 for memory://",
                "?largest=500000000|--value-size=uniform:499M-500M|lower the size or --max-in-flight",
                "|--key-size=300|--key-size must be at most 100 for memory://",
                "|--key-size=101|--key-size must be at most 100 for memory://",
                "|--read-quorum=2|--read-quorum is only for clusters of Quorate nodes",
                "?password-env=X|--rate=1|there is more than one password",
            })
    void shouldRefuseBeforeTheLoadWhatTheTargetCannotDo(final String options, final String option, final String message)
            throws IOException {
        final Cli.Result result = run("run", options == null ? "" : options, option);

        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains(message), result.toString());
        assertFalse(Files.exists(temp.resolve("run")), "nothing may be written");
        assertNoPassword(result);
    }

    @Test
    void shouldListPluginsWithOptionsAndPromises() {
        final Cli.Result result = Cli.run("targets", "--plugin-path=" + jar.getParent());

        assertEquals(ExitCode.OK, result.exitCode(), result.toString());
        for (final String part : new String[] {
            "memory://host:port",
            "Maps inside this program",
            "linearizable; eventual",
            "largest=4096",
            "password-env=",
            jar.toString()
        }) {
            assertTrue(result.out().contains(part), part + " in " + result);
        }
    }
}
