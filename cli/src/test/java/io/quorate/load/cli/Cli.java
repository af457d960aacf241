package io.quorate.load.cli;

import io.quorate.load.cli.program.Logging;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine;

/** Runs the command line inside the test's own JVM. */
public final class Cli {

    /** What a command said and how it ended. */
    public record Result(int exitCode, String out, String err) {

        @Override
        public String toString() {
            return "exit code " + exitCode + "\n--- out\n" + out + "--- err\n" + err;
        }
    }

    private Cli() {}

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
