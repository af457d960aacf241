package io.quorate.comparison.internal.loops;

import com.google.common.primitives.Doubles;
import io.quorate.bench.internal.nodes.Side;
import io.quorate.bench.internal.nodes.UnaryLoop;
import io.quorate.bench.internal.tcp.MinimalTcpLoop;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@link Compare}. */
@Command(name = "comparisons/compare", sortOptions = false, abbreviateSynopsis = true, showDefaultValues = true)
final class CompareOptions {

    private static final double NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_VALUE_BYTES = 1 << 20;
    private static final int MAX_REPLICAS = 7;
    private static final int MAX_IN_FLIGHT = 1 << 12;
    private static final int MAX_ROUNDS = 1_000;

    @Option(names = "--rounds", paramLabel = "N", description = "Measured rounds.")
    private int rounds = 5;

    @Option(names = "--warm-up-rounds", paramLabel = "N", description = "Warm-up rounds before them.")
    private int warmUpRounds = 2;

    @Option(
            names = "--warm-up-seconds",
            paramLabel = "S",
            description = "Before all rounds, warm up until steady, but at most so long.")
    private @Nullable String warmUpSeconds;

    @Option(names = "--seconds", paramLabel = "S", description = "Length of each measurement.")
    private String seconds = "2";

    @Option(names = "--in-flight", paramLabel = "N", split = ",", description = "Operations in flight.")
    private List<Integer> inFlight = List.of(1, 16, 128);

    @Option(
            names = "--sides",
            paramLabel = "SIDE",
            split = ",",
            completionCandidates = Sides.Names.class,
            description = "Any of ${COMPLETION-CANDIDATES}. Minimal ones need values of 100 bytes; quorate-redis and"
                    + " those with Lettuce need redis-server; durable ones sync every write to java.io.tmpdir.")
    private List<String> sides = List.of("quorate-direct", "quorate-stream", "node-tcp");

    @Option(
            names = "--reference",
            paramLabel = "SIDE",
            description = "Side that ratios refer to (default: the last side).")
    private @Nullable String reference;

    @Option(names = "--ops", paramLabel = "OP", split = ",", description = "Operations.")
    private List<String> ops = List.of("get", "put");

    @Option(names = "--value-bytes", paramLabel = "N", split = ",", description = "Value sizes, up to 1048576.")
    private List<Integer> valueBytes = List.of(100);

    @Option(
            names = "--replicas",
            paramLabel = "N",
            split = ",",
            description = "Replicas, 1 to 7; hand-written unary sides need 3.")
    private List<Integer> replicas = List.of(3);

    @Option(names = "--label", paramLabel = "TEXT", description = "For the results, for example machine and commit.")
    private String label = "";

    @Option(names = "--json", paramLabel = "FILE", description = "File for the results.")
    private @Nullable Path json;

    private CompareOptions() {}

    static String usage() {
        return new CommandLine(new CompareOptions()).getUsageMessage();
    }

    static CompareOptions parse(final String... args) {
        final CompareOptions options = new CompareOptions();
        try {
            new CommandLine(options).setExpandAtFiles(false).parseArgs(args);
            options.checkValues();
            options.checkCombination();
            return options;
        } catch (final CommandLine.ParameterException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    int rounds() {
        return rounds;
    }

    int warmUpRounds() {
        return warmUpRounds;
    }

    /** The time limit of a warm-up that lasts until all is steady; 0 for none. */
    long longestWarmUpNs() {
        return warmUpSeconds == null ? 0 : (long) (positive("--warm-up-seconds", warmUpSeconds) * NS_PER_SECOND);
    }

    long measureNs() {
        return (long) (positive("--seconds", seconds) * NS_PER_SECOND);
    }

    List<Integer> inFlight() {
        return inFlight;
    }

    List<Integer> valueBytes() {
        return valueBytes;
    }

    List<Integer> replicas() {
        return replicas;
    }

    List<String> sides() {
        return sides;
    }

    String reference() {
        return Objects.requireNonNullElse(reference, sides.get(sides.size() - 1));
    }

    List<String> ops() {
        return ops;
    }

    String label() {
        return label;
    }

    @Nullable
    Path json() {
        return json;
    }

    private void checkValues() {
        checkRange("--rounds", List.of(rounds), 1, MAX_ROUNDS);
        checkRange("--warm-up-rounds", List.of(warmUpRounds), 0, MAX_ROUNDS);
        checkRange("--in-flight", inFlight, 1, MAX_IN_FLIGHT);
        checkRange("--value-bytes", valueBytes, 1, MAX_VALUE_BYTES);
        checkRange("--replicas", replicas, 1, MAX_REPLICAS);
        sides.forEach(Sides::check);
        check(sides.contains(reference()), "--reference=" + reference + " is none of the sides " + sides);
        check(List.of("get", "put").containsAll(ops), "--ops=" + ops + " must be get, put or both");
        longestWarmUpNs();
        measureNs();
    }

    private void checkCombination() {
        final List<Side> ofNodes = sides.stream()
                .filter(side -> !Sides.isRedis(side))
                .map(Side::parse)
                .toList();
        if (!valueBytes().equals(List.of(MinimalTcpLoop.VALUE_BYTES))
                && ofNodes.stream().anyMatch(Side::isMinimal)) {
            throw new IllegalArgumentException("--value-bytes=" + joined(valueBytes) + " with " + Side.MINIMAL_TCP
                    + ", which has values of " + MinimalTcpLoop.VALUE_BYTES + " bytes only");
        }
        for (final int count : replicas()) {
            if (count != UnaryLoop.REPLICAS && ofNodes.stream().anyMatch(Side::isStub)) {
                throw new IllegalArgumentException("--replicas=" + count
                        + " without the unary sides by hand only: --sides quorate-stream,quorate-unary,node-tcp");
            }
        }
    }

    private static double positive(final String name, final String text) {
        final Double value = Doubles.tryParse(text);
        if (value == null || !(value > 0) || value.isInfinite()) {
            throw new IllegalArgumentException(name + "=" + text + " must be a number more than 0");
        }
        return value;
    }

    private static void checkRange(final String name, final List<Integer> values, final int min, final int max) {
        values.forEach(
                value -> check(value >= min && value <= max, name + "=" + value + " must be " + min + " to " + max));
    }

    private static void check(final boolean holds, final String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }

    private static String joined(final List<Integer> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
