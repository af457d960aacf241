package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.Logging;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs the command line inside the test's own JVM. */
public final class Cli {

    /** What a command said and how it ended. */
    public record Result(int exitCode, String out, String err) {

        /** Asserts the exit code, and that either stream has a match of the pattern. */
        public Result expect(final int code, final String pattern) {
            assertEquals(code, exitCode, this::toString);
            assertTrue(
                    Pattern.compile(pattern, Pattern.DOTALL).matcher(out + err).find(),
                    () -> "no " + pattern + " in " + this);
            return this;
        }

        @Override
        public String toString() {
            return "exit code " + exitCode + "\n--- out\n" + out + "--- err\n" + err;
        }
    }

    private Cli() {}

    /** The names of all commands that match, such as "cluster add". */
    public static Set<String> commands(final Predicate<CommandSpec> filter) {
        return CommandSections.commands(Quorate.commandLine()).stream()
                .map(CommandLine::getCommandSpec)
                .filter(filter)
                .map(spec -> spec.qualifiedName().replace("quorate ", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public static Result run(final String... args) {
        return run(line -> {}, args);
    }

    /** Also passes on each line of standard error when it is printed. */
    public static Result run(final Consumer<String> errors, final String... args) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        // Values are written as bytes, past the writers.
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final PrintStream before = System.out;
        System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        final CommandLine commandLine = Quorate.commandLineFor(args);
        commandLine.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true) {
            @Override
            public void println(final String line) {
                super.println(line);
                errors.accept(line);
            }
        });
        try {
            final int exitCode = Quorate.execute(commandLine, args);
            return new Result(exitCode, out + bytes.toString(StandardCharsets.UTF_8), err.toString());
        } finally {
            System.setOut(before);
            if (List.of(args).contains("-v")) {
                Logging.configure(false);
            }
        }
    }
}
