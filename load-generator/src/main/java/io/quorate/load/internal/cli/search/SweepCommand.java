package io.quorate.load.internal.cli.search;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.cli.option.load.IneffectiveOption;
import io.quorate.load.internal.cli.option.load.PacingOptions;
import io.quorate.load.internal.search.ClosedSweep;
import io.quorate.load.internal.search.Probe;
import io.quorate.load.internal.search.SearchJson;
import io.quorate.load.internal.search.Sweep;
import io.quorate.load.internal.search.SweepRates;
import io.quorate.load.internal.search.SweepResult;
import io.quorate.load.internal.search.SweepText;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.workload.Mix;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows how response times depend on the rate. */
@Command(
        name = "sweep",
        description = {
            "Load-tests a cluster at several rates or concurrencies, and shows the times at each.",
            "Response times are in milliseconds and cover all operations that were due; unanswered ones count"
                    + " as infinite. A rate is cut short only if more than two seconds of work have queued up."
        },
        footer = {
            "",
            "Examples:",
            "  quorate sweep --target quorate://a:7001,b:7001,c:7001 --rates 1k,2k,5k",
            "  quorate sweep --target redis://127.0.0.1:6379 --closed 1,8,64,512",
            "  quorate sweep --mix increment=1 --keys 1 --closed 32 --clients 1,4,16",
            "  quorate sweep --rates 1k..50k/log10 --duration 30s --slo 'p99<10ms'      10 rates, evenly"
                    + " spaced on a logarithmic scale",
            "",
            "Exit code 1 means that a rate missed an objective, that operations queued up or, without --slo, that one failed;"
                    + " 5 means that the load generator could not sustain a rate."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class SweepCommand extends ProbeCommand {

    private static final Duration LEAST = Duration.ofSeconds(1);

    @Option(
            names = "--rates",
            paramLabel = "RATES",
            description = "A list such as 1k,2k,5k, or a range and a count such as 1k..50k/log10.")
    private @Nullable String rates;

    @Option(
            names = "--closed",
            paramLabel = "COUNTS",
            description =
                    "In place of --rates: closed loops with so many operations in flight, such as 1,8,64,512. They show throughput against"
                            + " concurrency. Their times are service times, which hide stalls (coordinated omission).")
    private @Nullable String closed;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "15s",
            converter = Durations.class,
            description = "Length of the load at each rate (default: ${DEFAULT-VALUE}).")
    private Duration duration;

    @Option(
            names = "--settle",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = Durations.class,
            description = "Length of the light load before each rate, at the lowest rate (default: ${DEFAULT-VALUE}).")
    private Duration settle;

    @Option(
            names = "--slo",
            paramLabel = "OBJECTIVE,...",
            split = ",",
            hideParamSyntax = true,
            description = "Objectives for each rate, as in quorate run. May be repeated.")
    private @Nullable List<String> objectives;

    @Override
    double firstRate() {
        return rates == null ? 1 : parseRates().get(0);
    }

    @Override
    List<Integer> closedLoops() {
        if (rates != null) {
            if (spec.commandLine().getParseResult().hasMatchedOption("--closed")) {
                throw new UsageError(
                        spec, "--closed=" + closed + " has no rate, but --rates names some: remove one of them");
            }
            return List.of();
        }
        if (closed == null) {
            throw new UsageError(spec, "Missing required option: '--rates=RATES' or '--closed=COUNTS'");
        }
        try {
            return SweepRates.parseCounts(closed, PacingOptions.MAX_IN_FLIGHT);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage(), e);
        }
    }

    @Override
    double leastOperations() {
        return rates == null
                ? Long.MAX_VALUE
                : parseRates().stream().mapToDouble(Double::doubleValue).sum()
                        * duration.plus(options.load().warmup()).toSeconds();
    }

    @Override
    Loads loads(final Mix mix) {
        final List<Double> parsedRates = rates == null ? List.of() : parseRates();
        if (rates == null && mix.hasInserts()) {
            throw new UsageError(
                    spec,
                    "--closed with inserts, mix=" + mix
                            + ": the number of keys would have no limit; use --rates, or quorate run --closed with --ops");
        }
        if (rates == null) {
            PacingOptions.rejectForClosedLoop(spec);
            IneffectiveOption.reject(spec, "settle", "has no effect with --closed");
        }
        checkLength("--duration", duration);
        checkLength("--settle", settle);
        final List<Objective> parsed = options.objectives(objectives, mix);
        return (prober, shown) -> {
            final boolean hasClients = options.clients().most() > 1;
            (rates == null ? SweepText.closedHeader(hasClients) : List.of(SweepText.header(hasClients)))
                    .forEach(shown::line);
            final Consumer<Probe> show = each -> shown.probe(each, SweepText.row(each) + prober.caveat());
            SweepResult result = new SweepResult(List.of(), null, false);
            for (final int clients : options.clients().counts()) {
                prober.useClients(clients);
                result = result.followedBy(
                        rates == null
                                ? ClosedSweep.run(
                                        closedLoops(), parsed, inFlight -> prober.probeClosed(inFlight, duration), show)
                                : new Sweep(parsedRates, parsed, duration, settle, prober, show).run());
                if (result.reason() != null) {
                    break;
                }
            }
            shown.outcome(SearchJson.members(result));
            if (result.reason() != null) {
                shown.line("why " + result.reason());
            }
            return result.verdict();
        };
    }

    private List<Double> parseRates() {
        final List<Double> parsed;
        try {
            parsed = SweepRates.parse(Objects.requireNonNull(rates));
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage(), e);
        }
        parsed.forEach(rate -> options.load().checkRate("--rates", rate));
        return parsed;
    }

    private void checkLength(final String option, final Duration length) {
        options.load().checkDuration(option, length);
        if (length.compareTo(LEAST) < 0) {
            throw new UsageError(
                    spec,
                    option + "=" + Durations.text(length)
                            + " must be at least 1s, because loads are judged every second");
        }
    }
}
