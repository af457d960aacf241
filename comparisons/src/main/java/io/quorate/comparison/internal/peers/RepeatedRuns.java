package io.quorate.comparison.internal.peers;

import io.quorate.bench.internal.ChildJvm;
import io.quorate.bench.internal.Logs;
import io.quorate.load.internal.cli.option.load.ConfigOptions;
import io.quorate.load.internal.cli.run.RunCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Executes {@code quorate run} again and again in one JVM. A new JVM for each run would spend most of a comparison on
 * warming up. Each peer has its own, so that the clients of different peers share no compiled code.
 */
@Command(name = "quorate", subcommands = RunCommand.class)
final class RepeatedRuns {

    private RepeatedRuns() {}

    /**
     * Takes command lines from a {@link ChildJvm}, and answers with what they print.
     *
     * @param args none
     */
    public static void main(final String[] args) throws IOException, InterruptedException {
        Logs.onlyWarnings();
        ChildJvm.serve(RepeatedRuns::run);
        // Some clients leave threads behind.
        System.exit(0);
    }

    private static List<String> run(final List<String> arguments) {
        final String[] args = arguments.toArray(String[]::new);
        final StringWriter said = new StringWriter();
        final CommandLine commandLine = new CommandLine(new RepeatedRuns())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(said))
                .setErr(new PrintWriter(said));
        ConfigOptions.install(commandLine, args);
        commandLine.execute(args);
        return said.toString().lines().map(String::strip).toList();
    }
}
