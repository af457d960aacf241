package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.ExitCode;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No key or value is taken for a request for help, with exit code 0. */
class DispatchTest {

    @ParameterizedTest
    @ValueSource(strings = {"-hq7Tz", "-Vq7Tz", "-vq7Tz", "-hV", "-h", "-V", "-h=x", "-V=true", "--help", "--version"})
    void shouldFailWhenAKeyOrValueLooksLikeARequestForHelp(final String token) {
        for (final String line :
                new String[] {"put k %s", "put %s v", "atomic put --if-absent %s v", "lock %s -- true"}) {
            final Cli.Result result = call(line.formatted("--target=127.0.0.1:1 " + token));

            assertEquals(ExitCode.USAGE, result.exitCode(), () -> line + ": " + result);
            assertEquals("", result.out());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"get -hq7Tz", "delete -Vq7Tz", "keys -hq7Tz", "export -V1", "get -h=true", "get -V=x"})
    void shouldFailWhenTheOnlyArgumentBeginsLikeARequestForHelp(final String line) {
        final Cli.Result result = call(line, "--target=127.0.0.1:1");

        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertEquals("", result.out());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put -h",
                "put --target=quorate://127.0.0.1:1 --version",
                "compare a b --help",
                "-v atomic get -h"
            })
    void shouldHelpWhenNothingElseCanBeMeant(final String line) {
        final Cli.Result result = call(line);

        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        assertTrue(result.out().contains("quorate"), result::toString);
    }

    private static Cli.Result call(final String line, final String... more) {
        return Cli.run(
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more)).toArray(String[]::new));
    }
}
