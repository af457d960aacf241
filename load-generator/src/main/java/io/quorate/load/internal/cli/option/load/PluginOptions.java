package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.plugin.Plugins;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where load targets are that do not come with this program. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class PluginOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--plugin-path",
            paramLabel = "PATH,...",
            split = ",",
            hideParamSyntax = true,
            description =
                    "Plugins for more kinds of targets: jars, or directories with jars. The program always looks in the"
                            + " directory 'targets' next to it. 'quorate targets' lists all.")
    private @Nullable List<Path> path;

    /** The plugins; a usage error if a path does not exist. */
    public Plugins plugins() {
        try {
            return new Plugins(path == null ? List.of() : path);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--plugin-path: " + e.getMessage(), e);
        }
    }
}
