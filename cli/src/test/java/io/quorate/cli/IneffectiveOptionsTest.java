package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.plugin.MemoryPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An option without effect is refused on the command line, and skipped in a file. */
class IneffectiveOptionsTest {

    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run --mix=cas=1                         | value-size   | 500
            search --workload=locks                 | compressible | 0.5
            run --trace=TRACE                       | value-size   | 500
            run --mix=insert=1                      | key-dist     | seq
            run --workload=sessions                 | consistency  | eventual
            run --workload=documents                | consistency  | eventual
            run --mix=create=1                      | key-dist     | seq
            run --mix=increment=1                   | read-quorum  | 3
            run --ttl=1m                            | write-quorum | 3
            run --workload=rate-limits              | write-order  | clock
            run --workload=sessions                 | read-fan-out | quorum
            run --target=noop                       | read-quorum  | 3
            run --target=sim:service=1ms            | vnodes       | 7
            run --target=inprocess                  | legacy       | stamping
            run                                     | client-zone  | a
            run                                     | meet-timeout | 5s
            run --closed=2                          | wait         | spin
            sweep --closed=1,2                      | settle       | 9s
            run --target=memory://open:1 PLUGIN     | consistency  | eventual
            """)
    @Tag("slow")
    @Tag("full")
    void shouldRefuseOnlyTheCommandLineWhenALoadLeavesAnOptionWithoutEffect(
            final String load, final String option, final String value) throws IOException {
        final Path trace = Files.writeString(temp.resolve("trace"), "0,set,a,64\n");
        final String line =
                load.replace("TRACE", trace.toString()).replace("PLUGIN", plugin()) + " --print-config --progress=off";
        final Path own = Files.writeString(temp.resolve("x.yaml"), option + ": " + value);
        final Path saved = Files.writeString(
                temp.resolve("run.json"),
                "{\"config\": {\"%s\": \"%s\"}, \"schema\": \"quorate-run/1\"}".formatted(option, value));

        call(line, "--" + option + "=" + value)
                .expect(ExitCode.USAGE, "--" + option + " (has no effect|is only for).*: leave it out");
        call(line, "--config=" + own).expect(ExitCode.OK, "x.yaml:1: " + option + " .*, and is skipped");
        final Cli.Result repeated = call(line, "--config=" + saved);
        assertEquals(ExitCode.OK, repeated.exitCode(), repeated::toString);
        assertEquals("", repeated.err());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --mix=cas=1,get=1 --value-size=500 --read-quorum=3",
                "run --mix=cas=1 --consistency=linearizable --replication-factor=1 --read-quorum=1 --write-quorum=1",
                "run --workload=read --ttl=1m",
                "run --target=noop --binary --timeout=1s"
            })
    void shouldAcceptAnOptionWhenItHasAnEffect(final String line) {
        call(line, "--print-config").expect(ExitCode.OK, "seed: ");
    }

    @Test
    void shouldRemarkWhenAParameterOfTheUrlHasNoEffect() throws IOException {
        final String line = "run --print-config --workload=sessions --target=quorate+embedded://?read-fan-out=quorum";
        final String remark = "--target: read-fan-out has no effect.*, and is skipped";
        call(line).expect(ExitCode.OK, remark);
        call(line, "--config=" + Files.writeString(temp.resolve("x.yaml"), "seed: 1"))
                .expect(ExitCode.OK, remark);
    }

    @Test
    void shouldRefuseWhenAFileAsksForTlsThatItsTargetWouldNotUse() throws IOException {
        final Path file = Files.writeString(temp.resolve("x.yaml"), "target: memory://open:1\ntls: true");
        call("run --print-config", plugin(), "--config=" + file)
                .expect(ExitCode.USAGE, "x.yaml:2: tls has no effect.*into the URL");

        call("run --print-config --target=memory://open:1", plugin(), "--config=" + file)
                .expect(ExitCode.OK, "tls .* is skipped");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get --target=127.0.0.1:1 --json --raw k                                       | --raw has no effect with --json
            atomic get --target=127.0.0.1:1 --json --raw k                                | --raw has no effect with --json
            watch --target=127.0.0.1:1 --json --raw k                                     | --raw has no effect with --json
            keys --target=127.0.0.1:1 --summary --long                                    | --long has no effect with --summary
            export --backup=b --read-quorum=3                                             | --read-quorum has no effect with --backup
            cluster restore --dry-run --from=127.0.0.1:1 --from-tombstone-grace=1h        | --from-tombstone-grace has no effect with --from
            cluster init --target=127.0.0.1:1 --members=a:1                               | --members has no effect with --target
            cluster init --target=127.0.0.1:1 --ring=file:r                               | --ring has no effect with --target
            cluster init --ring=file:r --members=a:1 --timeout=1s                         | --timeout has no effect with --ring
            node --sync=none check --data=d                                               | --sync has no effect before check: leave it out
            """)
    void shouldRefuseWhenAnotherOptionLeavesOneWithoutEffect(final String line, final String message) {
        call(line).expect(ExitCode.USAGE, message);
    }

    private String plugin() throws IOException {
        return "--plugin-path=" + MemoryPlugin.jar(temp.resolve("plugins"));
    }

    private static Cli.Result call(final String line, final String... more) {
        return Cli.run(
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more)).toArray(String[]::new));
    }
}
