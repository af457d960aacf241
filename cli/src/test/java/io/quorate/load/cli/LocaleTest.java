package io.quorate.load.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.cli.program.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The program without its launcher, where there is no locale: Java decides on its charsets before the program can. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
class LocaleTest {

    @TempDir
    private Path temp;

    @Test
    @Tag("slow")
    void shouldReadArgumentsAndWriteMessagesInUtf8() throws Exception {
        final Cli.Result result = run(temp, "get", "--target=127.0.0.1:1", "--hash=ключ", "k");
        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains("--hash=ключ is unknown"), result.toString());

        final Cli.Result config = run(temp, "run", "--print-config", "--target=sim:ü");
        assertTrue((config.out() + config.err()).contains("sim:ü"), config.toString());
    }

    @Test
    void shouldRefuseAFolderWhoseNameJavaCannotRead() throws Exception {
        final Cli.Result result = run(Files.createDirectory(temp.resolve("dür")), "run", "--target=inprocess");
        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains("LC_ALL=C.UTF-8"), result.toString());
        assertEquals(1, result.err().lines().count(), "no stack trace: " + result);
    }

    private Cli.Result run(final Path folder, final String... args) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Quorate.class.getName()));
        command.addAll(List.of(args));
        final Path out = temp.resolve("out");
        final Path err = temp.resolve("err");
        final ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().put("LC_ALL", "C");
        final Process process = builder.start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "still runs");
        } finally {
            process.destroyForcibly();
        }
        return new Cli.Result(
                process.exitValue(),
                Files.readString(out, StandardCharsets.UTF_8),
                Files.readString(err, StandardCharsets.UTF_8));
    }
}
