package io.quorate.testkit.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts Java programs with the JDK that runs the tests. Callers may add to the commands that it returns. */
public final class Jvm {
    /** For a program that ends before the optimising compiler would pay off. */
    public static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1";

    private Jvm() {}

    /** How a program has ended. */
    public record Result(int exitCode, String out, String err) {}

    /** The path of one of the JDK's programs, such as jcmd. */
    public static String tool(final String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    public static List<String> command(final String... arguments) {
        final List<String> command = new ArrayList<>(List.of(tool("java")));
        command.addAll(List.of(arguments));
        return command;
    }

    /** The command for a class on the class path of the tests. */
    public static List<String> command(final List<String> jvmOptions, final Class<?> main, final String... arguments) {
        final List<String> command = command(jvmOptions.toArray(String[]::new));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs a program to its end, with its output in files of the folder. At the timeout, kills it and fails the test. */
    public static Result run(final ProcessBuilder program, final Path folder, final Duration timeout)
            throws IOException, InterruptedException {
        final Path out = Files.createTempFile(folder, "program", ".out");
        final Path err = Files.createTempFile(folder, "program", ".err");
        final Process process =
                program.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            if (!process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new AssertionError("the program still runs after " + timeout + ": " + Files.readString(err));
            }
        } finally {
            process.destroyForcibly();
        }
        return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
    }
}
