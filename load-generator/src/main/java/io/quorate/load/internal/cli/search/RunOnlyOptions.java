package io.quorate.load.internal.cli.search;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.engine.Overload;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options of run that search and sweep accept for the sake of existing scripts. Only {@code --overload queue} fits their loads. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class RunOnlyOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--shard", paramLabel = "K/N", hidden = true)
    private @Nullable String shard;

    @Option(names = "--overload", paramLabel = "MODE", defaultValue = "queue", hidden = true)
    private Overload overload;

    void check() {

        if (shard != null) {
            throw new UsageError(
                    spec,
                    "--shard=" + shard + " needs several generators, but " + spec.name() + " uses one: remove it");
        }
        if (overload != Overload.QUEUE) {
            throw new UsageError(
                    spec,
                    "--overload must be queue here, so that a rate that is too high shows as long response times: remove it");
        }
    }
}
