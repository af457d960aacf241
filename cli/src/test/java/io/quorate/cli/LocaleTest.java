package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.testkit.internal.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
    @Tag("full")
    void shouldTakeAnArgumentOutsideAsciiOnlyWhenTheAdviceIsFollowed() throws Exception {
        final String[] args = {"run", "--print-config", "--target=sim:ключ"};

        final Cli.Result refused = run("C", temp, args);
        assertEquals(ExitCode.USAGE, refused.exitCode(), refused.toString());
        assertTrue(refused.err().contains("argument 3 is not ASCII"), refused.toString());
        assertTrue(refused.err().contains("LC_ALL=C.UTF-8"), refused.toString());

        final Cli.Result taken = run("C.UTF-8", temp, args);
        assertTrue((taken.out() + taken.err()).contains("sim:ключ"), taken.toString());
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldWriteMessagesInUtf8WhenThereIsNoLocale() throws Exception {
        final Path file = Files.writeString(temp.resolve("run.yaml"), "target: sim:ü\n");
        final Cli.Result config = run("C", temp, "run", "--print-config", "--config=" + file);
        assertTrue((config.out() + config.err()).contains("sim:ü"), config.toString());
    }

    @Test
    void shouldRefuseAFolderWhoseNameJavaCannotRead() throws Exception {
        final Cli.Result result = run("C", Files.createDirectory(temp.resolve("dür")), "run", "--target=inprocess");
        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains("LC_ALL=C.UTF-8"), result.toString());
        assertEquals(1, result.err().lines().count(), "no stack trace: " + result);
    }

    private Cli.Result run(final String locale, final Path folder, final String... args)
            throws IOException, InterruptedException {
        final ProcessBuilder program = new ProcessBuilder(Jvm.command(List.of(Jvm.SHORT_LIVED), Quorate.class, args))
                .directory(folder.toFile());
        program.environment().put("LC_ALL", locale);
        final Jvm.Result result = Jvm.run(program, temp, Duration.ofMinutes(1));
        return new Cli.Result(result.exitCode(), result.out(), result.err());
    }
}
