package io.quorate.load.internal.cli.target;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.cli.option.load.PluginOptions;
import io.quorate.load.internal.plugin.CommonOptions;
import io.quorate.load.internal.plugin.Plugins;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists what can be put under load. */
@Command(
        name = "targets",
        description = {
            "Lists everything that --target accepts, with options, defaults, and read guarantees.",
            "Plugins are jars in the directory 'targets' next to this program, or in --plugin-path. A plugin is loaded"
                    + " only if --target uses its URL scheme."
        },
        footer = {
            "",
            "Examples:",
            "  quorate targets",
            "  quorate run --target redis://a:6379",
            "  quorate run --target 'redis://ann@a:6379?password-env=SECRET&tls=true'",
            "",
            "Exit code 1 means that a plugin could not be loaded."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class TargetsCommand implements Callable<Integer> {

    private static final List<List<String>> BUILT_IN = List.of(
            List.of("host:port,...", "servers of a Quorate cluster"),
            List.of("local", "three Quorate nodes, started on this machine"),
            List.of("inprocess", "three Quorate nodes inside this program"),
            List.of("noop", "nothing: shows what this program itself can do"),
            List.of("sim:SPEC", "a simulated server, for example sim:servers=1,service=200us"));

    @Spec
    private CommandSpec spec;

    @Mixin
    private PluginOptions plugins;

    @Override
    public Integer call() {
        final PrintWriter out = spec.commandLine().getOut();
        BUILT_IN.forEach(target -> out.println(row(target.get(0), target.get(1))));
        out.println("  Options are those of the command, for example --read-quorum; they decide what reads promise.");
        final Plugins found = plugins.plugins();
        final List<Plugins.Found> all = found.all();
        all.forEach(plugin -> print(plugin, out));
        out.println();
        if (all.isEmpty()) {
            out.println("No plugins are installed.");
        } else {
            out.println(
                    "Options of every URL, beside a user and a password before the servers (user:password@host:port):");
            CommonOptions.ALL.forEach(option -> out.println(option(option)));
        }
        out.flush();
        found.problems().forEach(problem -> spec.commandLine().getErr().println("quorate: " + problem));
        return found.problems().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static void print(final Plugins.Found plugin, final PrintWriter out) {
        final TargetProvider provider = plugin.provider();
        out.println();
        out.println(String.join("://, ", provider.schemes()) + "://host:port,...");
        out.println("  " + provider.description());
        out.println("  Reads: " + provider.promises());
        provider.options().forEach(option -> out.println(option(option)));
        out.println("  From " + plugin.origin());
    }

    private static String option(final TargetOption option) {
        return row("  " + option.name() + "=" + option.defaultValue(), option.description());
    }

    private static String row(final String name, final String text) {
        return String.format(Locale.ROOT, "%-24s %s", name, text);
    }
}
