package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
class AtOptionTest {
    @TempDir
    private Path temp;

    private Cli.Result run(final String folder, final String... more) {
        return Cli.run(Stream.concat(
                        Stream.of(
                                "run",
                                "--target=inprocess",
                                "--keys=20",
                                "--rate=50",
                                "--warmup=0s",
                                "--duration=1s",
                                "--out=" + temp.resolve(folder)),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldRunACommandOnceAndSaveNoneOfItWhenTheRunIsRepeated() throws Exception {
        final Path trace = temp.resolve("trace");
        final Cli.Result first = run("first", "--at=0s:echo s3cret:a,b >> " + trace, "--at=10ms:exit 7");
        final Cli.Result second = run("second", "--config=" + temp.resolve("first/run.json"));

        assertEquals("s3cret:a,b\n", Files.readString(trace));
        assertNotEquals(ExitCode.OK, first.exitCode());
        assertTrue(first.out().contains("at 0.00 s: command 1 (echo) succeeded"), first::toString);
        assertTrue(first.out().contains("command 2 (exit) ended with exit code 7"), first::toString);
        assertTrue(first.out().contains("lost: none found in what was checked; 20 keys read back"), first::toString);
        assertTrue(Files.readString(temp.resolve("first/events.jsonl")).contains("command 1 (echo)"));
        assertFalse(second.out().contains("command 1"), second::toString);
        for (final String file : new String[] {"run.json", "env.json", "events.jsonl", "report.html"}) {
            assertFalse(Files.readString(temp.resolve("first").resolve(file)).contains("s3cret"), file);
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldSumTheShardsWhenTheyAreMerged() throws Exception {
        run("1", "--at=0s:true", "--seed=1", "--shard=1/2");
        run("2", "--at=0s:true", "--seed=1", "--shard=2/2");

        final Cli.Result merged = Cli.run("merge", temp + "/all", temp + "/1", temp + "/2");

        assertTrue(merged.out().contains("acknowledged writes lost: none found"), merged::toString);
        final Map<String, Object> json = Json.object(Files.readString(temp.resolve("all/run.json")));
        assertEquals(20, Json.number(json, "failover/lostWrites/keysReadBack"));
        assertEquals("shard 2/2", Json.at(json, "failover/commands/1/shard"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "x.yaml | at: '0s:touch %s'",
                "x.yaml | load: {at: ['0s:touch %s']}",
                "run.json | {\"schema\": \"quorate-run/1\", \"config\": {\"at\": [\"0s:touch %s\"]}}"
            })
    void shouldRefuseAFileWhenItHasACommand(final String name, final String text) throws Exception {
        final Path trace = temp.resolve("trace");
        final Cli.Result result =
                run("run", "--config=" + Files.writeString(temp.resolve(name), text.formatted(trace)));

        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(result.err().contains("pass --at on the command line"), result::toString);
        assertFalse(Files.exists(trace));
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3cret", "0s:", "5:s3cret", "-1s:s3cret", "1s:s3cret"})
    void shouldRefuseWithoutShowingTheCommandWhenTheTimeIsWrong(final String value) {
        final Cli.Result result = run("run", "--at=" + value);

        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(
                result.err().contains(value.startsWith("1s") ? "raise --duration" : "for example 20s:"),
                result::toString);
        assertFalse(result.err().contains("s3cret"), result::toString);
    }
}
