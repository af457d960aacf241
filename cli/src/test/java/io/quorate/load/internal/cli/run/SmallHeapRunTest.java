package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.Quorate;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.testkit.internal.Jvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** G1 takes 2 MiB for an array of 1 MiB. */
@Tag("slow")
@Tag("full")
class SmallHeapRunTest {

    @TempDir
    private Path temp;

    @Test
    void shouldRunWhenOnlyRareValuesAreLarge() throws Exception {
        assertRuns(run("--target=noop --value-size=lognormal:3300,20000"));
    }

    @Test
    void shouldRefuseUntilTheAdviceIsTakenWhenAllValuesAreLarge() throws Exception {
        run("--target=noop --value-size=1MiB").expect(ExitCode.USAGE, "lower the size or --max-in-flight");
        assertRuns(run("--target=noop --value-size=1MiB --max-in-flight=32"));
    }

    @Test
    void shouldRefuseWhenOnlyTheCopiesOfTheClientDoNotFit() throws Exception {
        run("--target=inprocess --value-size=1MiB --max-in-flight=32").expect(ExitCode.USAGE, "needs 465 MiB");
    }

    private static void assertRuns(final Cli.Result result) {
        assertTrue(result.out().contains("result: "), result::toString);
        assertFalse(result.err().contains("OutOfMemoryError"), result::toString);
    }

    private Cli.Result run(final String options) throws Exception {
        final List<String> command = Jvm.command(
                List.of(Jvm.SHORT_LIVED, "-XX:+UseG1GC", "-Xmx320m"),
                Quorate.class,
                ("run --binary --mix=put=1 --keys=20 --rate=20 --warmup=0s --duration=1s " + options).split(" ", -1));
        try (Program program = Program.start(temp, "run", command, Map.of())) {
            return program.end();
        }
    }
}
