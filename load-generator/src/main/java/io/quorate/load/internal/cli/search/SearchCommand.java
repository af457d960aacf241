package io.quorate.load.internal.cli.search;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.search.RateSearch;
import io.quorate.load.internal.search.SearchJson;
import io.quorate.load.internal.search.SearchPlan;
import io.quorate.load.internal.search.SearchResult;
import io.quorate.load.internal.search.SearchText;
import io.quorate.load.internal.workload.Mix;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Finds the highest rate that meets objectives. */
@Command(
        name = "search",
        description = {
            "Finds the highest rate that meets objectives such as p99<10ms.",
            "It doubles the rate until a trial fails, then narrows the range between the last rate that passed and the"
                    + " first that failed. Long trials, judged together, then test the last rate that passed. If it"
                    + " holds, the search steps up until a rate fails; otherwise, it steps down until one holds. A trial"
                    + " ends as soon as its result is clear. Before each trial, the search waits until nothing is in"
                    + " flight and the median response time under a light load is back to its initial value."
        },
        footer = {
            "",
            "Examples:",
            "  quorate search --target quorate://a:7001,b:7001,c:7001 --workload ycsb-b --slo 'p99<10ms,errors<0.1%%'",
            "  quorate search --target sim:servers=1,service=200us --probe 5s --warmup 1s --settle 1s --confirm 3x10s",
            "",
            "Exit code 1 means that no maximum was found: even the lowest rate fails, or the target does not"
                    + " recover. 5 means that the load generator was the limit, so the target's limit is unknown."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class SearchCommand extends ProbeCommand {

    private static final Pattern CONFIRM = Pattern.compile("([0-9]{1,3})x(.+)");
    private static final Pattern RESOLUTION = Pattern.compile("([0-9]{1,2}(?:\\.[0-9]{1,3})?)%");
    private static final double PERCENT = 100;

    @Option(
            names = "--slo",
            paramLabel = "OBJECTIVE,...",
            split = ",",
            hideParamSyntax = true,
            defaultValue = "p99<10ms,errors<0.1%",
            description = "Objectives, as in quorate run (default: p99<10ms,errors<0.1%%). May be repeated.")
    private List<String> objectives;

    @Option(
            names = "--from",
            paramLabel = "PER-SECOND",
            defaultValue = "1000",
            converter = Numbers.Real.class,
            description =
                    "First rate, which should easily meet the objectives; also the rate of the light loads (default:"
                            + " ${DEFAULT-VALUE}).")
    private double from;

    @Option(
            names = "--max",
            paramLabel = "PER-SECOND",
            defaultValue = "1M",
            converter = Numbers.Real.class,
            description = "Highest rate to try (default: ${DEFAULT-VALUE}).")
    private double max;

    @Option(
            names = "--probe",
            paramLabel = "TIME",
            defaultValue = "15s",
            converter = Durations.class,
            description = "Length of each short trial (default: ${DEFAULT-VALUE}).")
    private Duration probe;

    @Option(
            names = "--settle",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = Durations.class,
            description = "Length of the light load before each trial (default: ${DEFAULT-VALUE}).")
    private Duration settle;

    @Option(
            names = "--confirm",
            paramLabel = "COUNTxTIME",
            defaultValue = "3x60s",
            description = "Number and length of the trials that confirm the maximum (default: ${DEFAULT-VALUE}).")
    private String confirm;

    @Option(
            names = "--resolution",
            paramLabel = "SHARE",
            defaultValue = "2%",
            description = "Precision of the maximum, and size of each step up or down (default: 2%%).")
    private String resolution;

    @Option(names = "--closed", paramLabel = "COUNT", hidden = true)
    private @Nullable String closed;

    @Override
    List<Integer> closedLoops() {
        if (closed != null) {
            throw new UsageError(spec, "--closed=" + closed + " has no rate, but search varies the rate: remove it");
        }
        return List.of();
    }

    @Override
    double firstRate() {
        return from;
    }

    @Override
    double leastOperations() {
        return from * probe.toSeconds();
    }

    @Override
    Loads loads(final Mix mix) {
        options.clients().requireOneCount();
        options.load().checkRate("--from", from);
        options.load().checkRate("--max", max);
        final SearchPlan plan = plan(mix);
        return (prober, shown) -> {
            final AtomicInteger number = new AtomicInteger();
            final SearchResult result = new RateSearch(
                            plan,
                            prober,
                            each -> shown.probe(
                                    each,
                                    SearchText.line(number.incrementAndGet(), each)
                                            + SearchText.clients(each)
                                            + prober.caveat()))
                    .run();
            shown.outcome(SearchJson.members(result));
            SearchText.conclusion(result).forEach(shown::line);
            return result.verdict();
        };
    }

    private SearchPlan plan(final Mix mix) {
        final Matcher runs = CONFIRM.matcher(confirm);
        if (!runs.matches()) {
            throw new UsageError(spec, "--confirm=" + confirm + " must be a count and a time, for example 3x60s");
        }
        final Matcher share = RESOLUTION.matcher(resolution);
        if (!share.matches()) {
            throw new UsageError(spec, "--resolution=" + resolution + " must be a share, for example 2%");
        }
        try {
            return new SearchPlan(
                    options.objectives(objectives, mix),
                    from,
                    max,
                    probe,
                    settle,
                    Integer.parseInt(runs.group(1)),
                    new Durations().convert(runs.group(2)),
                    Double.parseDouble(share.group(1)) / PERCENT);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage());
        }
    }
}
