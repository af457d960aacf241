package io.quorate.load.internal.cli.doctor;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.engine.internal.node.Reach;
import io.quorate.load.internal.cli.option.load.PluginOptions;
import io.quorate.load.internal.cli.option.load.TargetName;
import io.quorate.load.internal.cli.option.load.TargetRules;
import io.quorate.load.internal.cli.session.Environment;
import io.quorate.load.internal.cli.session.TargetOpener;
import io.quorate.load.internal.health.Ceiling;
import io.quorate.load.internal.health.ClockProbe;
import io.quorate.load.internal.health.GeneratorCeiling;
import io.quorate.load.internal.health.HiccupMeter;
import io.quorate.load.internal.health.HostFacts;
import io.quorate.load.internal.health.TimerProbe;
import io.quorate.load.internal.report.JsonText;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Target;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures the load that this machine can generate. */
@Command(
        name = "doctor",
        description = {
            "Measures how much load this machine can generate, the latency to servers, and the client's overhead.",
            "It measures the cost and resolution of the clock, how late threads wake up, how often this process stalls, and the highest"
                    + " rate against a target that responds instantly. Each warning comes with a fix."
        },
        footer = {
            "",
            "Examples:",
            "  quorate doctor",
            "  quorate doctor --target quorate://a:7001,b:7001,c:7001",
            "  quorate doctor --hiccup 5s --json > doctor.json",
            "",
            "doctor reads keys named quorate-doctor-1, ..., which need not exist, and writes nothing."
                    + " The exit code is 0 even if there are warnings; 3 means that a listed server cannot be reached, or that no read succeeds."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class DoctorCommand implements Callable<Integer> {

    private static final Duration LONGEST_HICCUP = Duration.ofHours(1);
    private static final Path ROOT = Path.of("/");
    private static final int INSTANTS = 3_000;
    private static final String UNFINISHED = "interrupted before the diagnosis was complete";

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            description = "Servers to test as well, or a URL: see 'quorate targets' (default: none).")
    private @Nullable String target;

    @Mixin
    private PluginOptions plugins;

    @Option(
            names = "--hiccup",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = Durations.class,
            description = "How long to watch this process for stalls (default: ${DEFAULT-VALUE}).")
    private Duration hiccup;

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Mixin
    private ClientOptions client;

    private final CountDownLatch interrupted = new CountDownLatch(1);

    @Override
    public Integer call() throws InterruptedException {
        if (hiccup.isZero() || hiccup.compareTo(LONGEST_HICCUP) > 0) {
            throw new UsageError(spec, "--hiccup=" + Durations.text(hiccup) + " must be more than 0 and at most 1h");
        }
        final TargetName name = target == null ? null : TargetName.ofServers(spec, target, plugins);
        if (name == null) {
            refuseOptionsOfClient();
        } else {
            TargetRules.check(spec, client, name);
        }
        final Interruption interruption = Interruption.listen(this::say);
        interruption.onRequest(interrupted::countDown);
        final Diagnosis diagnosis = diagnose(interruption, name);
        final List<String> warnings = new ArrayList<>(DoctorAdvice.of(diagnosis));
        final boolean isServed = name == null || diagnosis.target() != null;
        if (!isServed && diagnosis.nodes().unreachable().isEmpty()) {
            warnings.add("no read of the target has succeeded"
                    + (diagnosis.nodes().down().isEmpty()
                            ? ": a short 'quorate run' shows the error"
                            : ", since there is no quorum: start the members that are down; from outside the cluster's network, "
                                    + Reach.FORWARD + " in --target"));
        }
        final PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.print(JsonText.of(DoctorText.json(diagnosis, warnings)));
        } else {
            DoctorText.lines(diagnosis, warnings).forEach(out::println);
        }
        out.flush();
        return isServed ? ExitCode.OK : ExitCode.CANNOT_CONNECT;
    }

    /** Refuses client options that would be ignored because there are no servers. */
    private void refuseOptionsOfClient() {
        final List<OptionSpec> ofClient =
                Objects.requireNonNull(spec.mixins().get("client")).options();
        for (final OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (ofClient.contains(option)) {
                throw new UsageError(
                        spec,
                        option.longestName()
                                + " has no effect without --target: add the servers to test, or remove it");
            }
        }
    }

    private Diagnosis diagnose(final Interruption interruption, final @Nullable TargetName name)
            throws InterruptedException {
        final NodeLatencies nodes;
        if (name == null || name.kind() != TargetName.Kind.SERVERS) {
            nodes = NodeLatencies.NONE;
        } else {
            say("asking " + name.text());
            nodes = interruption.whileOpening(() -> new NodeProbe(spec, client).measure(name.text()), UNFINISHED);
        }
        throwIfInterrupted();
        final Ceiling target =
                name == null || !nodes.unreachable().isEmpty() ? null : targetCeiling(interruption, name);
        throwIfInterrupted();
        say("measuring clock and timers");
        final ClockProbe clock = ClockProbe.of(SystemNanoClock.INSTANCE);
        final Map<TimerProbe.Way, Histogram> timers = timers();
        final Histogram hiccups = hiccups();
        say("measuring the highest rate, about 8 s");
        final Ceiling ceiling = ceiling(interruption, new GeneratorCeiling()).orElseThrow();
        return new Diagnosis(
                new HostFacts(ROOT).describe(),
                Runtime.getRuntime().availableProcessors(),
                Environment.collectors(),
                clock,
                timers,
                TimerProbe.best(timers),
                hiccup.toNanos(),
                hiccups,
                ceiling,
                nodes,
                target);
    }

    private Map<TimerProbe.Way, Histogram> timers() {
        final TimerProbe probe = new TimerProbe(SystemNanoClock.INSTANCE, LockSupport::parkNanos, Thread::onSpinWait);
        final Map<TimerProbe.Way, Histogram> timers = new EnumMap<>(TimerProbe.Way.class);
        for (final TimerProbe.Way way : TimerProbe.Way.values()) {
            timers.put(way, probe.overshoot(way, INSTANTS));
            throwIfInterrupted();
        }
        return timers;
    }

    private Histogram hiccups() throws InterruptedException {
        final long seconds = Math.max(1, hiccup.toSeconds());
        try (HiccupMeter meter = new HiccupMeter()) {
            meter.start();
            final long startNs = System.nanoTime();
            long leftNs = hiccup.toNanos();
            int tenths = -1;
            while (leftNs > 0) {
                final int tenthsNow = (int) (10 - 10 * leftNs / hiccup.toNanos());
                if (tenthsNow > tenths) {
                    tenths = tenthsNow;
                    say("watching for hiccups, " + TimeUnit.NANOSECONDS.toSeconds(hiccup.toNanos() - leftNs) + " of "
                            + seconds + " s");
                }
                if (interrupted.await(Math.min(leftNs, TimeUnit.SECONDS.toNanos(1)), TimeUnit.NANOSECONDS)) {
                    throwIfInterrupted();
                }
                leftNs = hiccup.toNanos() - (System.nanoTime() - startNs);
            }
            meter.endInterval(interval -> {});
            return meter.total();
        }
    }

    /** Measures the highest rate through the target's own client, separately from that of the generator alone. */
    private @Nullable Ceiling targetCeiling(final Interruption interruption, final TargetName name)
            throws InterruptedException {
        final TargetOpener opener = new TargetOpener(spec, client, GeneratorCeiling.MAX_IN_FLIGHT, this::say);
        final Workload reads = new Workload(0, Mix.parse("get=1"), 1, 0);
        try (Target opened = interruption.whileOpening(() -> opener.open(name, reads), UNFINISHED)) {
            say("measuring what this program can do with it, some 8 s");
            return ceiling(interruption, new GeneratorCeiling(opened)).orElse(null);
        }
    }

    private static Optional<Ceiling> ceiling(final Interruption interruption, final GeneratorCeiling measurement) {
        interruption.onRequest(measurement::stop);
        try {
            return measurement.measureIfServed();
        } catch (final CancellationException e) {
            throw interrupted();
        }
    }

    private void throwIfInterrupted() {
        if (interrupted.getCount() == 0) {
            throw interrupted();
        }
    }

    private static CommandFailure interrupted() {
        return new CommandFailure(ExitCode.INTERRUPTED, UNFINISHED);
    }

    private void say(final String line) {
        final PrintWriter err = spec.commandLine().getErr();
        err.println(line);
        err.flush();
    }
}
