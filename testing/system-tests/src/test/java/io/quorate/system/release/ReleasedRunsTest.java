package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's commands read the run folders and load checkpoints that each release has written. */
@Tag("slow")
class ReleasedRunsTest {

    private static final String RELEASES = "io.quorate.system.release.Release#all";
    private static final String VERIFY = "verify --timeout 20s --dial-timeout 20s --target ";

    /** Without a writer, so that verify does not take it for a later write of somebody else. */
    private static final Version OF_THE_RUN = new Version(1, 0);

    @TempDir
    private Path temp;

    @ParameterizedTest
    @MethodSource(RELEASES)
    void shouldFindALostKeyAndNoOtherWhenARunOfAReleaseIsVerified(final Release release) throws IOException {
        final Path fixture = release.unpack(temp);
        final List<String> records = Files.readAllLines(fixture.resolve("records.txt"));
        try (TestNodes node = Commands.oneNode()) {
            final String intact = verify(node, fixture, records, ExitCode.OK);
            assertTrue(intact.startsWith("12 keys read back"), intact);
        }
        try (TestNodes node = Commands.oneNode()) {
            final String emptied = verify(node, fixture, List.of(), ExitCode.VIOLATION);
            assertFalse(emptied.matches("(?s).*\nlost +0\\R.*"), emptied);
        }
    }

    @Test
    void shouldExcuseNoForeignValueWhenTheRunRecordedNoVersions() throws IOException {
        final Path fixture = Release.all().get(0).unpack(temp);
        final Path other = Release.all().get(1).unpack(temp);
        try (TestNodes node = Commands.oneNode()) {
            final String[] foreign =
                    Files.readAllLines(other.resolve("records.txt")).get(0).split(" ", 2);
            node.plant(0, foreign[0], foreign[1], new Version(2, 7));

            final String told =
                    verify(node, fixture, Files.readAllLines(fixture.resolve("records.txt")), ExitCode.VIOLATION);

            assertTrue(told.contains(foreign[0]), told);
        }
    }

    private static String verify(
            final TestNodes node, final Path fixture, final List<String> records, final int exitCode) {
        for (final String record : records) {
            final String[] keyAndValue = record.split(" ", 2);
            node.plant(0, keyAndValue[0], keyAndValue[1], OF_THE_RUN);
        }
        return Commands.expect(exitCode, VERIFY + node.target(), fixture.resolve("run"))
                .out();
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void shouldReportMergeCompareAndRepeatWhenTheRunsAreOfARelease(final Release release) throws IOException {
        final Path fixture = release.unpack(temp);
        final Path run = fixture.resolve("run");

        Commands.expect(
                ExitCode.OK, "merge", temp.resolve("again"), fixture.resolve("shard-1"), fixture.resolve("shard-2"));
        for (final Path folder : List.of(
                run,
                fixture.resolve("closed"),
                fixture.resolve("merged"),
                fixture.resolve("sweep"),
                fixture.resolve("search"))) {
            Commands.expect(ExitCode.OK, "report", folder);
            assertTrue(Files.size(folder.resolve("report.html")) > 0, folder::toString);
        }
        final String compared =
                Commands.expect(ExitCode.NOT_COMPARABLE, "compare", run, run).toString();
        assertFalse(compared.contains("not comparable"), compared);
        for (final String folder : List.of("run", "closed", "sweep", "search")) {
            final String command = folder.equals("closed") ? "run" : folder;
            final String options = Commands.expect(
                            ExitCode.OK,
                            command + " --print-config --config",
                            fixture.resolve(folder).resolve(command + ".json"))
                    .out();
            assertTrue(options.contains("\nkeys: 12\n"), options);
        }
    }

    @ParameterizedTest
    @MethodSource("io.quorate.system.release.Release#sinceAtomicKeys")
    @Tag("full")
    void shouldReportCompareAndRepeatWhenAReleaseHasReplayedATrace(final Release release) throws IOException {
        final Path fixture = release.unpack(temp);
        final Path run = fixture.resolve("traced");

        Commands.expect(ExitCode.OK, "report", run);
        assertTrue(Files.readString(run.resolve("report.html")).contains("trace.csv"));
        final String compared =
                Commands.expect(ExitCode.NOT_COMPARABLE, "compare", run, run).toString();
        assertFalse(compared.contains("not comparable"), compared);
        final Path again = temp.resolve("again");
        try (TestNodes node = Commands.oneNode()) {
            final Cli.Result repeated = Cli.run(
                    "run",
                    "--config=" + run.resolve("run.json"),
                    "--trace=" + fixture.resolve("trace.csv"),
                    "--target=" + node.target(),
                    "--timeout=20s",
                    "--dial-timeout=20s",
                    "--out=" + again);
            assertTrue(List.of(ExitCode.OK, ExitCode.RATE_NOT_HELD).contains(repeated.exitCode()), repeated::toString);
        }
        assertEquals(traceChecksum(run), traceChecksum(again));
    }

    private static String traceChecksum(final Path run) throws IOException {
        return JsonParser.parseString(Files.readString(run.resolve("run.json")))
                .getAsJsonObject()
                .getAsJsonObject("config")
                .get("trace-sha256")
                .getAsString();
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void shouldWriteOnlyTheRestWhenALoadOfAReleaseIsContinued(final Release release) throws IOException {
        final Path folder = release.unpack(temp).resolve("load");
        try (TestNodes node = Commands.oneNode()) {
            final Path checkpoint = folder.resolve("load.json");
            Files.writeString(
                    checkpoint,
                    Files.readString(checkpoint)
                            .replaceFirst("127\\.0\\.0\\.1:\\d+", node.target())
                            .replace("\"writtenBelow\": 12", "\"writtenBelow\": 8"));

            final String told = Commands.expect(
                            ExitCode.OK,
                            "load " + Commands.nodeOptions(node.target()) + " --keys 12 --seed 1 --sample 0 --out",
                            folder)
                    .out();

            assertTrue(told.startsWith("4 keys written") && told.contains("8 of 12 before"), told);
        }
    }
}
