package io.quorate.cli;

import io.quorate.cli.internal.certs.CertsCommand;
import io.quorate.cli.internal.cluster.ClusterCommand;
import io.quorate.cli.internal.data.ExportCommand;
import io.quorate.cli.internal.data.ImportCommand;
import io.quorate.cli.internal.data.KeysCommand;
import io.quorate.cli.internal.lock.LockCommand;
import io.quorate.cli.internal.node.NodeCommand;
import io.quorate.cli.internal.operation.AtomicCommand;
import io.quorate.cli.internal.operation.DeleteCommand;
import io.quorate.cli.internal.operation.GetCommand;
import io.quorate.cli.internal.operation.PurgeCommand;
import io.quorate.cli.internal.operation.PutCommand;
import io.quorate.cli.internal.operation.RingCommand;
import io.quorate.cli.internal.operation.WatchCommand;
import io.quorate.cli.internal.redis.RedisCommand;
import io.quorate.cli.internal.simulate.SimulateCommand;
import io.quorate.cli.internal.top.TopCommand;
import io.quorate.cli.internal.up.UpCommand;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Logging;
import io.quorate.cli.support.internal.program.Messages;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.cli.support.internal.program.Version;
import io.quorate.error.QuorateException;
import io.quorate.load.internal.cli.doctor.DoctorCommand;
import io.quorate.load.internal.cli.load.LoadCommand;
import io.quorate.load.internal.cli.option.load.ConfigOptions;
import io.quorate.load.internal.cli.report.CleanCommand;
import io.quorate.load.internal.cli.report.CompareCommand;
import io.quorate.load.internal.cli.report.MergeCommand;
import io.quorate.load.internal.cli.report.ReportCommand;
import io.quorate.load.internal.cli.report.VerifyCommand;
import io.quorate.load.internal.cli.run.RunCommand;
import io.quorate.load.internal.cli.search.SearchCommand;
import io.quorate.load.internal.cli.search.SweepCommand;
import io.quorate.load.internal.cli.target.TargetsCommand;
import io.quorate.load.internal.config.ConfigDefaults;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code quorate} command line. */
@Command(
        name = "quorate",
        footer = {
            "Examples:",
            "  quorate run",
            "  quorate up",
            "  quorate put --target quorate://127.0.0.1:7001 user/42 Ada"
        },
        description = "Load-tests, runs and inspects replicated key-value clusters.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
        usageHelpAutoWidth = true,
        usageHelpWidth = 110,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:an operation failed, the key is absent, or standard output could not be written; atomic: a"
                    + " condition failed; run: an objective was missed or, without objectives, an operation did not succeed; compare: a"
                    + " regression",
            "2:invalid usage: a bad option, key or value, an unusable folder, or changed files in a run folder;"
                    + " node: the --data directory belongs to another node, is in use or is damaged",
            "3:cannot connect: no answer, mismatched ring settings, port in use; load and run: keys not written",
            "4:a read returned a wrong value, loaded values are missing or changed, simulate found a bug, or"
                    + " node check found damage",
            "5:the load generator could not sustain the requested rate, so its measurements are not reliable",
            "6:compare: inconclusive, or the runs are not comparable",
            "7:node: stopped because its disk failed",
            "130:interrupted; results so far are kept"
        })
public final class Quorate implements Runnable {

    private static final List<Class<?>> COMMANDS = List.of(
            LoadCommand.class,
            RunCommand.class,
            SearchCommand.class,
            SweepCommand.class,
            VerifyCommand.class,
            CleanCommand.class,
            CompareCommand.class,
            MergeCommand.class,
            ReportCommand.class,
            DoctorCommand.class,
            TargetsCommand.class,
            UpCommand.class,
            NodeCommand.class,
            CertsCommand.class,
            ClusterCommand.class,
            GetCommand.class,
            PutCommand.class,
            DeleteCommand.class,
            WatchCommand.class,
            AtomicCommand.class,
            LockCommand.class,
            KeysCommand.class,
            ExportCommand.class,
            ImportCommand.class,
            PurgeCommand.class,
            RingCommand.class,
            TopCommand.class,
            RedisCommand.class,
            SimulateCommand.class,
            AutoComplete.GenerateCompletion.class,
            HelpCommand.class);

    /** Commands that have {@code --config}. */
    private static final List<Class<?>> TAKE_CONFIG =
            List.of(LoadCommand.class, RunCommand.class, SearchCommand.class, SweepCommand.class);

    /** Commands that describe the others. */
    private static final Set<Class<?>> ABOUT_ALL = Set.of(AutoComplete.GenerateCompletion.class, HelpCommand.class);

    @CommandLine.Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandLine.Model.CommandSpec spec;

    Quorate() {}

    /**
     * Starts the program.
     *
     * @param args the command and its arguments
     */
    public static void main(final String[] args) {
        final StandardOutput out = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        System.setOut(out.stream());
        System.setErr(StandardOutput.utf8(new FileOutputStream(FileDescriptor.err)));
        Logging.configure(false);
        System.exit(run(out, new PrintWriter(System.err, true, StandardCharsets.UTF_8), args));
    }

    /** Runs a command line as Java received it. */
    static int run(final StandardOutput out, final PrintWriter err, final String... args) {
        final CommandLine commandLine = commandLineFor(args)
                .setOut(new PrintWriter(out.stream(), true, StandardCharsets.UTF_8))
                .setErr(err);
        try {
            Arguments.check(System.getProperty("sun.jnu.encoding"), System.getProperty("user.dir"), args);
            // After the check: Java cannot load its security settings in a working directory whose name it cannot
            // decode.
            AddressCache.keepShort();
            return out.end(execute(commandLine, args), err);
        } catch (final CommandFailure e) {
            return onFailure(e, err, List.of(args));
        }
    }

    /** Runs a command line, including its configuration file. */
    static int execute(final CommandLine commandLine, final String... args) {
        ConfigOptions.install(commandLine, args);
        return commandLine.execute(UrlTarget.expand(commandLine, args));
    }

    /** Reading the options of all commands would take most of the program's start. */
    private static List<Class<?>> neededBy(final String... args) {
        if (args.length == 0) {
            return COMMANDS;
        }
        for (final Class<?> command : COMMANDS) {
            if (!ABOUT_ALL.contains(command)
                    && command.getAnnotation(Command.class).name().equals(args[0])) {
                // A configuration file may have options of other commands.
                final boolean hasConfig = Stream.of(args).anyMatch(arg -> arg.startsWith("--config"));
                return hasConfig && TAKE_CONFIG.contains(command) ? TAKE_CONFIG : List.of(command);
            }
        }
        return COMMANDS;
    }

    /** The program with only those commands that the arguments need. */
    static CommandLine commandLineFor(final String... args) {
        return commandLine(neededBy(args));
    }

    static CommandLine commandLine() {
        return commandLine(COMMANDS);
    }

    private static CommandLine commandLine(final List<Class<?>> commands) {
        final CommandLine commandLine = new CommandLine(new Quorate());
        commands.forEach(commandLine::addSubcommand);
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        // What begins with @ is a key or a value like any other.
        commandLine.setExpandAtFiles(false);
        // Otherwise a key such as -hq7Tz would be read as -h and more.
        commandLine.setPosixClusteredShortOptionsAllowed(false);
        commandLine.setExecutionStrategy(new Dispatch());
        commandLine.registerConverter(Path.class, Quorate::path);
        commandLine.setParameterExceptionHandler(usageHandler());
        commandLine.setExecutionExceptionHandler(Quorate::onFailure);
        HelpText.install(commandLine);
        return commandLine;
    }

    @Option(
            names = {"-v", "--verbose"},
            scope = ScopeType.INHERIT,
            description = "Log details to standard error; run also prints those of generator and replicas.")
    void verbose(final boolean isVerbose) {
        Logging.configure(isVerbose);
    }

    @Override
    public void run() {
        throw new UsageError(spec, "no command given");
    }

    /** Refuses an empty name, for example from an unset variable in a script: it would mean the current folder. */
    private static Path path(final String name) {
        if (name.isEmpty()) {
            throw new TypeConversionException(
                    "the name is empty: use a file or directory, or . for the current directory");
        }
        try {
            return Path.of(name);
        } catch (final IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    private static IParameterExceptionHandler usageHandler() {
        return (error, args) -> {
            final CommandLine command = error.getCommandLine();
            final PrintWriter err = command.getErr();
            final String message = error instanceof UnmatchedArgumentException unmatched
                    ? UnmatchedArguments.message(unmatched)
                    : error.getMessage();
            err.println("quorate: "
                    + Messages.asOneLine(Messages.shown(message + ConfigDefaults.origin(error), List.of(args))));
            err.println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
            return ExitCode.USAGE;
        };
    }

    private static int onFailure(final Exception error, final CommandLine command, final CommandLine.ParseResult parsed)
            throws Exception {
        final PrintWriter err = command.getErr();
        if (error instanceof CommandFailure failure) {
            return onFailure(failure, err, parsed.originalArgs());
        }
        if (error instanceof QuorateException failure) {
            final int exitCode = ExitCode.of(failure);
            final String message = String.valueOf(failure.getMessage());
            err.println("quorate: " + (exitCode == ExitCode.CANNOT_CONNECT ? OptionNames.in(message) : message));
            return exitCode;
        }
        throw error;
    }

    private static int onFailure(final CommandFailure failure, final PrintWriter err, final List<String> args) {
        err.println("quorate: " + Messages.shown(String.valueOf(failure.getMessage()), args));
        return failure.exitCode();
    }
}
