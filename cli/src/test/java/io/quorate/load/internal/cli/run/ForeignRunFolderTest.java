package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.plugin.MemoryPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run folder is data. */
@Tag("slow")
@Tag("full")
class ForeignRunFolderTest {
    private static final String TARGET = "--target=memory://open:49";

    @TempDir
    private Path temp;

    private Path folder;
    private String plugin;

    private void record(final String... options) throws IOException {
        folder = temp.resolve("run");
        plugin = "--plugin-path=" + MemoryPlugin.jar(temp.resolve("plugins"));
        final Cli.Result result = Cli.run(("run --warmup=0s --ops=5 --progress=off " + plugin + " --out=" + folder + " "
                        + String.join(" ", options))
                .split(" ", -1));
        assertTrue(List.of(ExitCode.OK, ExitCode.RATE_NOT_HELD).contains(result.exitCode()), result::toString);
    }

    private static String succeed(final String... args) {
        final Cli.Result result = Cli.run(args);
        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        return result.out();
    }

    private static void assertRefused(final String advice, final String... args) {
        final Cli.Result result = Cli.run(args);
        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(result.err().contains(advice), result::toString);
    }

    @Test
    void shouldLoadAPluginOnlyWhenTheUserNamesIt() throws IOException {
        record(TARGET, "--keys=5");
        final Path copy = Files.copy(folder.resolve("run.json"), temp.resolve("copy.json"));
        assertRefused("--plugin-path", "verify", folder.toString());
        assertRefused("--plugin-path", "run", "--print-config", "--config=" + copy);

        succeed("verify", plugin, folder.toString());
        final String yaml = succeed("run", plugin, "--print-config", "--config=" + copy);
        succeed("run", "--print-config", "--config=" + Files.writeString(temp.resolve("own.yaml"), yaml));
    }

    @Test
    void shouldVerifyWithAPasswordOnlyWhenTheUserNamesTheTarget() throws IOException {
        final String target = TARGET + "?password-file=" + Files.writeString(temp.resolve("word"), "x");
        record(target, "--keys=5");
        assertRefused("name them by --target", "verify", plugin, folder.toString());
        succeed("verify", plugin, target, folder.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "target": "redis://127.0.0.1:1?password-env=X"                            | --target
            "target": "redis://127.0.0.1:1?p%61ssword-file=x"                         | --target
            "target": "redis-sentinel://127.0.0.1:1/m?sentinel-password-file=x"       | --target
            "target": "quorate://127.0.0.1:1?token-file=x"                            | --target
            "target": "127.0.0.1:1", "client": {"token-file": "x"}                    | --target
            "target": "127.0.0.1:1", "transport": "redis", "redis-password-file": "x" | --target
            "target": "quorate+embedded://?data=x"                                    | --target
            "data": "x"                                                               | --data
            """)
    void shouldAskForTheOptionWhenARunNamesASecretOrAFolder(final String members, final String option)
            throws IOException {
        final Path file = Files.writeString(temp.resolve("run.json"), "{" + members + "}");
        assertRefused(" by " + option, "run", "--print-config", "--config=" + file);
    }

    @Test
    void shouldSendNoKeysWhenTheTraceIsNotThatOfTheRun() throws IOException {
        final Path trace = Files.writeString(temp.resolve("trace"), "0.1,set,a,40\n0.2,get,a,40\n");
        record(TARGET, "--trace=" + trace);
        final String config = "--config=" + folder.resolve("run.json");
        succeed("run", plugin, "--print-config", config);

        Files.writeString(trace, "0,set,private,40\n");
        assertRefused("name the file by --trace", "run", plugin, "--print-config", config);
        succeed("run", plugin, "--print-config", config, "--trace=" + trace);
    }

    @Test
    void shouldTouchNoOtherFileWhenAReportIsRebuilt() throws IOException {
        record("--target=noop");
        final Path other = Files.writeString(temp.resolve("other"), "mine");
        Files.createLink(folder.resolve("report.html.next"), other);
        final Path json = folder.resolve("run.json");
        Files.writeString(
                json, Files.readString(json).replace("\"files\": {", "\"files\": {\"../other\": {\"sha256\": \"0\"},"));
        assertTrue(Files.readString(json).contains("../other"));

        succeed("report", folder.toString());
        assertEquals("mine", Files.readString(other));
    }

    @ParameterizedTest
    @CsvSource({
        "token-file, chosen",
        "redis-password-file, chosen",
        "client-url, quorate://127.0.0.1:1?token-file=chosen"
    })
    void shouldNotUseTheSecretOfARunWhenTheUserNamesOnlyTheTarget(final String option, final String value)
            throws IOException {
        final Path file = Files.writeString(
                temp.resolve("run.json"), "{\"target\": \"127.0.0.1:1\", \"" + option + "\": \"" + value + "\"}");

        final Cli.Result result = Cli.run("run", "--print-config", "--config=" + file, "--target=127.0.0.1:1");

        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        assertTrue(!result.out().contains("chosen") && result.err().contains("pass --" + option), result::toString);
    }
}
