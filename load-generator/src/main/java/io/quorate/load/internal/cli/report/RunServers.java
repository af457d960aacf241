package io.quorate.load.internal.cli.report;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.cli.option.load.PluginOptions;
import io.quorate.load.internal.cli.option.load.TargetName;
import io.quorate.load.internal.cli.session.KeyReader;
import io.quorate.load.internal.cli.session.TargetOpener;
import io.quorate.load.internal.config.RecordedOptions;
import io.quorate.load.internal.guard.ServerWatch;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Target;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Connects to the servers of a saved run, with its options unless the command line has others. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class RunServers {
    static final long MARGIN_NS = TimeUnit.SECONDS.toNanos(5);
    private static final List<String> GONE = List.of("local", "inprocess");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Parsed again later, together with the options of the run. */
    @Mixin
    @SuppressWarnings("UnusedVariable")
    private ClientOptions client;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            description =
                    "Servers to connect to, separated by commas, or a URL: see 'quorate targets' (default: those of"
                            + " the run). Required if the run had a password or a token.")
    private @Nullable String target;

    /** Plugins never come from the run's options: a run folder may be untrusted, and must not load code. */
    @Mixin
    private PluginOptions plugins;

    private final Options options = new Options();

    /** The options for connecting. */
    @Command(name = "verify")
    private static final class Options {
        @Mixin
        private ClientOptions client;
    }

    boolean isTargetTyped() {
        return target != null;
    }

    Target open(final SavedRun saved, final Workload workload) throws InterruptedException {
        final Predicate<String> isTyped = spec.commandLine().getParseResult()::hasMatchedOption;
        final String problem = RecordedOptions.secretProblem(saved::option, isTyped);
        if (problem != null) {
            throw new UsageError(spec, saved.folder() + ": " + problem);
        }
        RecordedOptions.unusedSecrets(saved::option, isTyped)
                .forEach(spec.commandLine().getErr()::println);
        saved.fill(spec, options, () -> options.client.check());
        return new TargetOpener(spec, options.client, KeyReader.CONCURRENCY, line -> {}).open(servers(saved), workload);
    }

    /** How long an operation may take, once the target is open. */
    long longestNs() {
        return options.client.timeout().toNanos() + MARGIN_NS;
    }

    private TargetName servers(final SavedRun saved) {
        if (target != null) {
            return TargetName.ofServers(spec, target, plugins);
        }
        final String of = saved.option("target");
        if (of == null || GONE.contains(of)) {
            throw new UsageError(
                    spec, "the nodes of the run stopped with it: pass the servers that hold its keys with --target");
        }
        return TargetName.ofServers(spec, of, plugins);
    }

    /** Reads of long values can fill a server too. */
    ServerWatch watch(final Target opened, final int longestValue) {
        return ServerWatch.start(
                opened,
                new ServerWatch.Traffic(ServerWatch.Use.CLEANS_UP, 0, longestValue, 1),
                true,
                spec.commandLine().getErr()::println);
    }
}
