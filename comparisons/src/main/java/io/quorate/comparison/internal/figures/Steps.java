package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.figures.Markdown.Column;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.comparison.internal.rounds.WarmUp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.openjdk.jmh.profile.CompilerProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** The JMH figures of the docs. A round is an iteration. Each benchmark runs in three forks, since the JIT compiler settles differently in each. */
final class Steps {

    private static final int FORKS = 3;
    private static final int WARM_UP_ITERATIONS = 3;

    private static final String AGREEING = "all replicas agree";
    private static final String AGREEING_GET = "ConflictResolutionBenchmark.wholeGet";
    private static final List<Step> STEPS = List.of(
            new Step("hash a key of 16 bytes", "KeyHashBenchmark.xxh3", "CRC32", "KeyHashBenchmark.baselineCrc32"),
            new Step(
                    "hash keys of 8 to 64 bytes",
                    "MixedKeyHashBenchmark.xxh3",
                    "CRC32",
                    "MixedKeyHashBenchmark.baselineCrc32"),
            new Step(
                    "find a key's three replicas among 100 nodes",
                    "RingLookupBenchmark.lookup",
                    "binary search",
                    "RingLookupBenchmark.baselineBinarySearch"),
            new Step(
                    "a get with a stale replica",
                    "ConflictResolutionBenchmark.getWithStaleReplica",
                    AGREEING,
                    AGREEING_GET),
            new Step("a get with a tie", "ConflictResolutionBenchmark.getWithTie", AGREEING, AGREEING_GET),
            new Step(
                    "a get with a write-back", "ConflictResolutionBenchmark.getWithWriteBack", AGREEING, AGREEING_GET));

    private record Step(String title, String benchmark, String alternative, String baseline) {}

    private record Measured(String side, WarmUp warmUp, List<Sample> samples) {}

    private record Sample(double ns) {}

    private Steps() {}

    static Results measure(final Rounds rounds) throws IOException {
        final List<Measured> rows = new ArrayList<>();
        final List<String> benchmarks = STEPS.stream()
                .flatMap(step -> Stream.of(step.benchmark(), step.baseline()))
                .distinct()
                .toList();
        for (final String benchmark : benchmarks) {
            rows.add(measure(benchmark, rounds));
        }
        return new Results()
                .about("rounds", rounds.count())
                .about("seconds", rounds.seconds())
                .section("steps", rows, true);
    }

    private static Measured measure(final String benchmark, final Rounds rounds) throws IOException {
        final RunResult result;
        try {
            result = new Runner(new OptionsBuilder()
                            .include("[.]" + benchmark + "$")
                            .param("keyLength", "16")
                            .param("nodes", "100")
                            .param("replies", "3")
                            .forks(rounds.equals(Rounds.SMOKE) ? 1 : FORKS)
                            .warmupIterations(WARM_UP_ITERATIONS)
                            .warmupTime(TimeValue.milliseconds(rounds.length().toMillis() / WARM_UP_ITERATIONS))
                            .measurementIterations(rounds.count())
                            .measurementTime(
                                    TimeValue.milliseconds(rounds.length().toMillis()))
                            .addProfiler(CompilerProfiler.class)
                            .verbosity(VerboseMode.SILENT)
                            .shouldFailOnError(true)
                            .build())
                    .runSingle();
        } catch (final RunnerException e) {
            throw new IOException(benchmark + " failed", e);
        }
        final Collection<IterationResult> iterations =
                result.getAggregatedResult().getIterationResults();
        final boolean wasSteady = iterations.stream()
                .allMatch(iteration -> compilingMs(iteration)
                        <= WarmUp.MAX_COMPILING * rounds.length().toMillis());
        return new Measured(
                benchmark,
                new WarmUp(rounds.seconds(), wasSteady),
                iterations.stream()
                        .map(iteration ->
                                new Sample(iteration.getPrimaryResult().getScore()))
                        .toList());
    }

    private static double compilingMs(final IterationResult iteration) {
        return Objects.requireNonNull(iteration.getSecondaryResults().get("compiler.time.profiled"))
                .getScore();
    }

    static String table(final Row results) {
        return Markdown.table(
                STEPS,
                List.of(
                        new Column<>("step", Step::title),
                        new Column<>("ns", step -> time(results, step.benchmark())),
                        new Column<>("alternative", Step::alternative),
                        new Column<>("its ns", step -> time(results, step.baseline()))));
    }

    private static String time(final Row results, final String benchmark) {
        return Markdown.range(
                results.rows("steps").stream()
                        .filter(row -> row.text("side").equals(benchmark))
                        .findFirst()
                        .orElseThrow()
                        .spread("ns", 1),
                "");
    }
}
