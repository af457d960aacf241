package io.quorate.load.internal.cli.run;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.failover.TimedCommand;
import io.quorate.load.internal.live.LiveMetrics;
import io.quorate.node.internal.metrics.LoadEndpoint;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options for what happens beside the load: the user's commands, and live metrics. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class SideOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--at",
            paramLabel = "TIME:COMMAND",
            description =
                    "Run a shell command at this time since the start, warm-up included, and mark it in the charts,"
                            + " for example 20s:'kill -9 4711'. The run then counts the acknowledged writes that were lost. May be"
                            + " repeated. Never read from --config, nor saved.")
    private @Nullable List<String> commands;

    @Option(
            names = "--metrics-listen",
            paramLabel = "HOST:PORT",
            description = "Serve the rates, errors and latencies of the running load to Prometheus, at /metrics.")
    private @Nullable String metricsListen;

    /** The commands of a load. Errors show no command, since it may hold a password. */
    List<TimedCommand> commands(final LoadPlan plan) {
        final List<TimedCommand> all = new ArrayList<>();
        for (final String text : commands == null ? List.<String>of() : commands) {
            final int number = all.size() + 1;
            final String[] parts = text.split(":", 2);
            if (parts.length < 2 || parts[1].isBlank()) {
                throw malformed(number);
            }
            final Duration at;
            try {
                at = new Durations().convert(parts[0]);
            } catch (final TypeConversionException e) {
                throw malformed(number);
            }
            if (at.toNanos() >= plan.totalNs()) {
                throw new UsageError(
                        spec,
                        "--at=" + parts[0] + " is not before the end of the load, at "
                                + Durations.text(Duration.ofNanos(plan.totalNs()))
                                + " with its warm-up: choose an earlier time, or raise --duration");
            }
            all.add(new TimedCommand(number, at, parts[1]));
        }
        return all;
    }

    private UsageError malformed(final int number) {
        return new UsageError(
                spec,
                "--at number " + number
                        + " must be a time with its unit, a colon and a command, for example 20s:'kill -9 4711'");
    }

    /** Begins to serve the metrics; null if nobody asked for them. */
    LoadEndpoint.@Nullable Serving serve(final LiveMetrics metrics) {
        if (metricsListen == null) {
            return null;
        }
        try {
            HostPort.parseListen(metricsListen);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--metrics-listen: " + e.getMessage(), e);
        }
        final LoadEndpoint endpoint = ServiceLoader.load(LoadEndpoint.class)
                .findFirst()
                .orElseThrow(
                        () -> new UsageError(
                                spec,
                                "--metrics-listen needs quorate-metrics.jar beside quorate.jar: copy it there, or leave it out"));
        try {
            return endpoint.start(metricsListen, metrics::families);
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    e.getMessage() + ": free the port, or choose another one with --metrics-listen",
                    e);
        }
    }
}
