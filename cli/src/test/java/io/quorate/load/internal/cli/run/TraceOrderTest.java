package io.quorate.load.internal.cli.run;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A trace whose lines would be sent in a burst is refused before the load. */
class TraceOrderTest {

    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource({"0.0 5.0 0.5 5.5, 3", "9 8 7, 3", "0.1 900.1 0.2, 3", "0 1 0 1.5, 3", "0.010 0.008, 2"})
    void shouldRefuseUntilTheAdviceIsTakenWhenLinesAreOutOfOrder(final String times, final int line)
            throws IOException {
        final List<String> joined = List.of(times.split(" ", -1));

        replay(joined).expect(ExitCode.USAGE, "line " + line + " has an earlier time.*sort the lines by time.*--rate");
        replay(joined, "--rate=10").expect(ExitCode.OK, "rate: 10");
        replay(joined.stream()
                        .sorted(Comparator.comparingDouble(Double::parseDouble))
                        .toList())
                .expect(ExitCode.OK, "speed: 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 1 0 1 2", "0.001 0.003 0.002 0.004"})
    void shouldReplayWhenLinesAreSwappedAcrossOneTickOfTheClock(final String times) throws IOException {
        replay(List.of(times.split(" ", -1))).expect(ExitCode.OK, "speed: 1");
    }

    private Cli.Result replay(final List<String> times, final String... more) throws IOException {
        final Path trace = Files.write(
                temp.resolve("trace"),
                times.stream().map(time -> time + ",set,a,64").toList());
        return Cli.run(
                Stream.concat(Stream.of("run", "--target=noop", "--print-config", "--trace=" + trace), Stream.of(more))
                        .toArray(String[]::new));
    }
}
