package io.quorate.transport.grpc;

import com.google.common.primitives.Doubles;
import io.quorate.bench.tcp.MinimalTcpLoop;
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
@Command(name = "benchmarks/compare", sortOptions = false, abbreviateSynopsis = true, showDefaultValues = true)
final class CompareOptions {

    private static final List<String> MODES = List.of("--open-loop", "--mixed-large", "--faults", "--memory");
    private static final double NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_VALUE_BYTES = 1 << 20;
    private static final int MAX_REPLICAS = 7;
    private static final int MAX_IN_FLIGHT = 1 << 12;
    private static final int MAX_KEYS = 1 << 19;
    private static final int MAX_ROUNDS = 1_000;

    @Option(names = "--rounds", paramLabel = "N", description = "Measured rounds.")
    private int rounds = 5;

    @Option(names = "--warm-up-rounds", paramLabel = "N", description = "Warm-up rounds before them.")
    private int warmUpRounds = 2;

    @Option(
            names = "--warm-up-seconds",
            paramLabel = "S",
            description = "Before all rounds of a closed loop, warm up until steady, but at most so long.")
    private @Nullable String warmUpSeconds;

    @Option(names = "--seconds", paramLabel = "S", description = "Length of each measurement.")
    private String seconds = "2";

    @Option(names = "--in-flight", paramLabel = "N", split = ",", description = "Operations in flight.")
    private List<Integer> inFlight = List.of(1, 16, 128);

    @Option(
            names = "--sides",
            paramLabel = "SIDE",
            split = ",",
            description = "Any of ${COMPLETION-CANDIDATES}. Minimal ones need values of 100 bytes; quorate-redis and"
                    + " those with Lettuce need redis-server; durable ones sync every write to java.io.tmpdir.")
    private List<Side> sides = List.of(Side.QUORATE_STREAM, Side.QUORATE_UNARY, Side.TUNED_UNARY, Side.NODE_TCP);

    @Option(
            names = "--reference",
            paramLabel = "SIDE",
            description = "Side that ratios refer to (default: tuned-unary, otherwise the last side).")
    private @Nullable Side reference;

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

    @Option(
            names = "--open-loop",
            paramLabel = "RATE",
            description = "Measure response times at RATE operations per second. A RATE such as 80%% is a share of"
                    + " what tuned-unary reaches with 128 in flight.")
    private @Nullable String openLoop;

    @Option(
            names = "--arrivals",
            paramLabel = "NAME",
            description = "Of the open loop: poisson (fixed seed) or constant.")
    private String arrivals = "poisson";

    @Option(
            names = "--mixed-large",
            description = "Measure response times of small operations, alone and next to large puts.")
    private boolean isMixedLarge;

    @Option(names = "--faults", description = "Measure response times while one node is healthy, slow and paused.")
    private boolean isFaults;

    @Option(
            names = "--memory",
            paramLabel = "KEYS",
            split = ",",
            description = "Measure the heap of the nodes with so many keys, in rising order.")
    private List<Integer> memoryKeys = List.of();

    @Option(names = "--rate", paramLabel = "R", description = "Operations per second with --mixed-large and --faults.")
    private String rate = "2000";

    @Option(names = "--large-per-second", paramLabel = "R", description = "Large puts per second with --mixed-large.")
    private String largePerSecond = "10";

    @Option(names = "--large-bytes", paramLabel = "N", description = "Size of large puts with --mixed-large.")
    private int largeBytes = MAX_VALUE_BYTES;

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
            final CommandLine.ParseResult given = new CommandLine(options)
                    .setExpandAtFiles(false)
                    .registerConverter(Side.class, Side::parse)
                    .parseArgs(args);
            options.checkValues();
            options.checkCombination(
                    MODES.stream().filter(given::hasMatchedOption).toList());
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
        return warmUpSeconds == null ? 0 : (long) (positive("--warm-up-seconds", warmUpSeconds, "") * NS_PER_SECOND);
    }

    long measureNs() {
        return (long) (positive("--seconds", seconds, "") * NS_PER_SECOND);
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

    List<Integer> memoryKeys() {
        return memoryKeys;
    }

    List<Side> sides() {
        return sides;
    }

    Side reference() {
        return Objects.requireNonNullElse(
                reference, sides.contains(Side.TUNED_UNARY) ? Side.TUNED_UNARY : sides.get(sides.size() - 1));
    }

    List<String> ops() {
        return ops;
    }

    boolean isOpenLoop() {
        return openLoop != null;
    }

    boolean isOpenLoopRelative() {
        return openLoop != null && openLoop.endsWith("%");
    }

    /** Operations per second, or percent of what tuned unary reaches. */
    double openLoopRate() {
        return openLoop == null ? 0 : positive("--open-loop", openLoop, isOpenLoopRelative() ? "%" : "");
    }

    boolean isPoisson() {
        return arrivals.equals("poisson");
    }

    boolean isMixedLarge() {
        return isMixedLarge;
    }

    boolean isFaults() {
        return isFaults;
    }

    double rate() {
        return positive("--rate", rate, "");
    }

    double largePerSecond() {
        return positive("--large-per-second", largePerSecond, "");
    }

    int largeBytes() {
        return largeBytes;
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
        checkRange("--large-bytes", List.of(largeBytes), 1, MAX_VALUE_BYTES);
        checkRange("--replicas", replicas, 1, MAX_REPLICAS);
        checkRange("--memory", memoryKeys, 1, MAX_KEYS);
        check(
                memoryKeys.equals(memoryKeys.stream().distinct().sorted().toList()),
                "--memory=" + joined(memoryKeys) + " must be in rising order");
        check(sides.contains(reference()), "--reference=" + reference + " is none of the sides " + sides);
        check(List.of("get", "put").containsAll(ops), "--ops=" + ops + " must be get, put or both");
        check(isPoisson() || arrivals.equals("constant"), "--arrivals=" + arrivals + " must be poisson or constant");
        longestWarmUpNs();
        measureNs();
        rate();
        largePerSecond();
        openLoopRate();
    }

    private void checkCombination(final List<String> modes) {
        if (modes.size() > 1) {
            throw new IllegalArgumentException(modes.get(0) + " and " + modes.get(1) + " are two runs, not one");
        }
        if ((isMixedLarge() || isFaults()) && !sides().stream().allMatch(Side::isLibrary)) {
            throw new IllegalArgumentException(
                    modes.get(0) + " compares the library's own sides: --sides quorate-direct,quorate-stream");
        }
        for (final Side side : sides()) {
            if (isFaults() && side.nodes() != NodeKind.MEMORY) {
                throw new IllegalArgumentException(
                        "--faults with " + side + ", which needs nodes of its own kind: use --sides quorate-direct");
            }
        }
        if (!valueBytes().equals(List.of(MinimalTcpLoop.VALUE_BYTES))
                && sides().stream().anyMatch(Side::isMinimal)) {
            throw new IllegalArgumentException("--value-bytes=" + joined(valueBytes) + " with " + Side.MINIMAL_TCP
                    + ", which has values of " + MinimalTcpLoop.VALUE_BYTES + " bytes only");
        }
        for (final int count : replicas()) {
            if (count != UnaryLoop.REPLICAS && sides().stream().anyMatch(Side::isStub)) {
                throw new IllegalArgumentException("--replicas=" + count
                        + " without the unary sides by hand only: --sides quorate-stream,quorate-unary,node-tcp");
            }
        }
    }

    private static double positive(final String name, final String text, final String unit) {
        final Double value = Doubles.tryParse(text.substring(0, text.length() - unit.length()));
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
