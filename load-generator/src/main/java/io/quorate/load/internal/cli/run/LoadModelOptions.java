package io.quorate.load.internal.cli.run;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.cli.option.load.PacingOptions;
import io.quorate.load.internal.cli.option.load.ShardOptions;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.Overload;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options that only {@code run} has: closed loop, overload handling and sharding. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class LoadModelOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--closed",
            paramLabel = "COUNT",
            converter = Numbers.Whole.class,
            description =
                    "Use a closed loop with this many operations in flight, all shards together: each starts when another one completes. Its"
                            + " latencies understate what independent users see during a stall (coordinated omission).")
    private @Nullable Integer closed;

    @Option(
            names = "--overload",
            paramLabel = "MODE",
            defaultValue = "queue",
            description =
                    "What happens to operations that are due while --max-in-flight others are in flight. queue: they wait, and the wait"
                            + " counts in their response time; shed: they are dropped and count as failed; abort:"
                            + " the run ends"
                            + " (default: ${DEFAULT-VALUE}).")
    private Overload overload;

    @Mixin
    private ShardOptions shard;

    boolean isClosed() {
        return closed != null;
    }

    /** {@return the options for sharding} */
    ShardOptions shard() {
        return shard;
    }

    /** {@return the in-flight cap: that of the closed loop, or the given one of an open loop} */
    int inFlight(final int ofOpenLoop) {
        return closed == null ? ofOpenLoop : (int) LoadPlan.partOf(closed, shard.number(), shard.of());
    }

    /** {@return the lowest in-flight cap of any shard, so that all accept the same options} */
    int leastInFlight(final int ofOpenLoop) {
        return closed == null ? ofOpenLoop : closed / shard.of();
    }

    /** Checks the options before anything is opened. */
    void check() {
        shard.check();
        if (closed == null) {
            return;
        }
        PacingOptions.rejectForClosedLoop(spec);
        if (closed < 1 || closed > PacingOptions.MAX_IN_FLIGHT) {
            throw new UsageError(spec, "--closed=" + closed + " must be 1 to " + PacingOptions.MAX_IN_FLIGHT);
        }
        if (closed < shard.of()) {
            throw new UsageError(
                    spec,
                    "--closed=" + closed + " counts all shards together, so it must be at least " + shard.of()
                            + ": raise it, or use fewer shards");
        }
    }

    /** Applies these options to a plan. */
    LoadPlan.Builder apply(final LoadPlan.Builder plan) {
        return plan.closed(isClosed()).overload(overload).shard(shard.number(), shard.of());
    }
}
