package io.quorate.load.internal.cli.option.load;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The target of a load. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class LoadTargetOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            defaultValue = TargetName.LOCAL,
            description = "Servers to connect to, or their URL, such as quorate://a:7001."
                    + " Or local: starts three nodes on this machine and stops them afterwards;"
                    + " inprocess: three nodes inside this process; noop: no server, to measure the load generator"
                    + " itself; sim:SPEC: a simulated server, for example sim:servers=1,service=200us; a URL:"
                    + " another kind of server, for example redis://a:6379, see 'quorate targets' (default:"
                    + " ${DEFAULT-VALUE}).")
    private String target;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "With --target=local or inprocess: the nodes store their data in this directory, and the next run"
                            + " finds it there (default: they keep it in memory until the run ends).")
    private @Nullable Path data;

    @Mixin
    private PluginOptions plugins;

    private @Nullable TargetName name;

    /** The target, read and checked once; a usage error if it is malformed. */
    public TargetName name() {
        TargetName known = name;
        if (known == null) {
            known = TargetName.of(spec, target, plugins).withData(spec, data);
            name = known;
        }
        return known;
    }
}
