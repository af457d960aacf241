package io.quorate.load.cli.search;

import io.quorate.load.cli.option.Durations;
import io.quorate.load.cli.program.UsageError;
import io.quorate.load.search.SearchJson;
import io.quorate.load.search.Sweep;
import io.quorate.load.search.SweepRates;
import io.quorate.load.search.SweepResult;
import io.quorate.load.search.SweepText;
import io.quorate.load.slo.Objective;
import io.quorate.load.workload.Mix;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows how response times depend on the rate. */
@Command(
        name = "sweep",
        description = {
            "Load-tests a cluster at several rates, and shows response times at each.",
            "Response times are in milliseconds and cover all operations that were due; unanswered ones count"
                    + " as infinite. A rate is cut short only if more than two seconds of work have queued up."
        },
        footer = {
            "",
            "Examples:",
            "  quorate sweep --target quorate://a:7001,b:7001,c:7001 --rates 1k,2k,5k",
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
            required = true,
            description = "A list such as 1k,2k,5k, or a range and a count such as 1k..50k/log10.")
    private String rates;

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
        return parseRates().get(0);
    }

    @Override
    double leastOperations() {
        return Collections.max(parseRates())
                * duration.plus(options.load().warmup()).toSeconds();
    }

    @Override
    Loads loads(final Mix mix) {
        final List<Double> parsedRates = parseRates();
        checkLength("--duration", duration);
        checkLength("--settle", settle);
        final List<Objective> parsed = options.objectives(objectives, mix);
        return (prober, shown) -> {
            shown.line(SweepText.header());
            final SweepResult result = new Sweep(
                            parsedRates,
                            parsed,
                            duration,
                            settle,
                            prober,
                            each -> shown.probe(each, SweepText.row(each)))
                    .run();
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
            parsed = SweepRates.parse(rates);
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
