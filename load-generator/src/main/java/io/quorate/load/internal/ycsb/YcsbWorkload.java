package io.quorate.load.internal.ycsb;

import io.quorate.load.internal.workload.Preset;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file of YCSB's CoreWorkload, as values of this program's options. Each is worked out when it is asked for, so what
 * the file cannot have does not matter where an option overrides it.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> {@link IllegalArgumentException} that names the line, the property and the fix.
 */
public final class YcsbWorkload {

    private static final String SCANS = "scanproportion";
    private static final String INSERTS = "insertproportion";
    private static final String DELETES = "deleteproportion";
    private static final String DISTRIBUTION = "requestdistribution";
    private static final String FIELD_LENGTHS = "fieldlengthdistribution";

    /** The properties that each option comes from. */
    private static final Map<String, List<String>> SOURCES = Map.of(
            "mix", List.of("readproportion", "updateproportion", INSERTS, "readmodifywriteproportion", DELETES, SCANS),
            "key-dist",
                    List.of(
                            DISTRIBUTION,
                            "hotspotdatafraction",
                            "hotspotopnfraction",
                            "exponential.percentile",
                            "exponential.frac"),
            "keys", List.of("recordcount", "insertstart", "insertcount"),
            "value-size", List.of("fieldcount", "fieldlength", "minfieldlength", FIELD_LENGTHS),
            "ops", List.of("operationcount"),
            "duration", List.of("maxexecutiontime"),
            "rate", List.of("target"));

    private static final int DECIMAL = 10;
    private static final int PERCENT = 100;
    private static final int WEIGHT_DIGITS = 6;
    private static final int PERCENT_DIGITS = 7;
    private static final int MAX_KEYS = 100_000_000;
    private static final int MAX_FIELDS = 1 << 20;
    private static final int MAX_FIELD_BYTES = 1 << 26;
    private static final int LONGEST_S = 86_400;
    private static final double THETA = 0.99;
    private static final double HALF = 0.5;

    private final YcsbProperties properties;

    private YcsbWorkload(final YcsbProperties properties) {
        this.properties = properties;
    }

    /** {@return whether a value of {@code --workload} means a file} The name of a preset does only if {@link Preset#yieldsToFile}. */
    public static boolean isFile(final String workload) {
        try {
            if (Preset.yieldsToFile(workload)) {
                return Files.isRegularFile(Path.of(workload));
            }
            return !Preset.isName(workload) && !workload.isEmpty() && Files.exists(Path.of(workload));
        } catch (final IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Reads a file.
     *
     * @param file its name
     * @throws IOException if it cannot be read
     */
    public static YcsbWorkload read(final String file) throws IOException {
        final YcsbProperties properties = YcsbProperties.read(Path.of(file));
        final String kind = properties.text("workload", "core");
        if (!kind.equals("core") && !kind.endsWith(".CoreWorkload")) {
            throw properties.wrong(
                    "workload", "is not supported: only site.ycsb.workloads.CoreWorkload and go-ycsb's core are");
        }
        if (!properties.has("workload")
                && SOURCES.values().stream().flatMap(List::stream).noneMatch(properties::has)) {
            throw new IllegalArgumentException("the file has no property of YCSB's CoreWorkload, such as"
                    + " readproportion=0.95: for options use --config, and for a trace --trace");
        }
        return new YcsbWorkload(properties);
    }

    /**
     * {@return what the file, or YCSB's default, gives an option; null for nothing}
     *
     * @param name of the option, without hyphens
     */
    public @Nullable String option(final String name) {
        return switch (name) {
            case "mix" -> mix();
            case "key-dist" -> keyDistribution();
            case "keys" -> keys();
            case "value-size" -> valueSize();
            case "ops" -> unlessZero(properties.whole("operationcount", 0, Integer.MAX_VALUE), "");
            case "duration" -> unlessZero(properties.whole("maxexecutiontime", 0, LONGEST_S), "s");
            case "rate" -> unlessZero(properties.whole("target", 0, Integer.MAX_VALUE), "");
            default -> null;
        };
    }

    /**
     * Lists what has no effect, or another than in YCSB. It shows no values of unknown properties: they may be passwords.
     *
     * @param taken the options whose values come from this file
     */
    public List<String> remarks(final Set<String> taken) {
        final NavigableSet<String> ignored = properties.names();
        ignored.remove("workload");
        taken.forEach(option -> SOURCES.getOrDefault(option, List.of()).forEach(ignored::remove));
        final List<String> remarks = new ArrayList<>();
        if (!ignored.isEmpty()) {
            remarks.add("ignored: " + String.join(", ", ignored));
        }
        if (properties.has("threadcount") && taken.contains("rate")) {
            remarks.add("operations start at --rate; --closed COUNT makes a closed loop, as YCSB's threads do");
        }
        if (taken.contains("value-size") && isAveraged()) {
            remarks.add("every value has the mean length of a record, " + valueSize() + " bytes");
        }
        if (taken.containsAll(Set.of("mix", "key-dist"))
                && properties.number(INSERTS, "0").signum() > 0
                && Set.of("zipfian", "exponential").contains(properties.text(DISTRIBUTION, ""))) {
            remarks.add("inserted keys are not used again; only requestdistribution=latest chooses them");
        }
        return remarks;
    }

    private static @Nullable String unlessZero(final long number, final String unit) {
        return number == 0 ? null : number + unit;
    }

    private @Nullable String keys() {
        if (properties.whole("insertstart", 0, Long.MAX_VALUE) != 0) {
            throw properties.wrong(
                    "insertstart", "is not supported: keys begin at 0; share them out with --shard, and set --keys");
        }
        return unlessZero(
                properties.whole(properties.has("insertcount") ? "insertcount" : "recordcount", 0, MAX_KEYS), "");
    }

    private String mix() {
        if (properties.number(SCANS, "0").signum() > 0) {
            throw properties.wrong(SCANS, "needs range scans, which no target has: set it to 0, or give --mix");
        }
        // Forks of YCSB add operation types. Ignoring one would silently raise the shares of the others.
        for (final String name : properties.names()) {
            if (name.toLowerCase(Locale.ROOT).endsWith("proportion")
                    && !SOURCES.getOrDefault("mix", List.of()).contains(name)
                    && properties.number(name, "0").signum() > 0) {
                throw properties.wrong(name, "is an unknown operation: set it to 0, or give --mix");
            }
        }
        final Map<String, BigDecimal> shares = new LinkedHashMap<>();
        shares.put("get", properties.number("readproportion", "0.95"));
        shares.put("put", properties.number("updateproportion", "0.05"));
        shares.put("rmw", properties.number("readmodifywriteproportion", "0"));
        shares.put("insert", properties.number(INSERTS, "0"));
        shares.put("delete", properties.number(DELETES, "0"));
        shares.values().removeIf(share -> share.signum() == 0);
        if (shares.isEmpty()) {
            throw properties.wrong("readproportion", "leaves no operation: raise one of the proportions");
        }
        final BigDecimal sum = shares.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        final Map<String, Integer> weights = new LinkedHashMap<>();
        shares.forEach((name, share) -> weights.put(
                name,
                Math.max(
                        1,
                        share.movePointRight(WEIGHT_DIGITS)
                                .divide(sum, 0, RoundingMode.HALF_UP)
                                .intValueExact())));
        // Down to percentages, if nothing is lost.
        for (int digits = WEIGHT_DIGITS;
                digits > 2 && weights.values().stream().allMatch(weight -> weight % DECIMAL == 0);
                digits--) {
            weights.replaceAll((name, weight) -> weight / DECIMAL);
        }
        return weights.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }

    private String keyDistribution() {
        return switch (properties.text(DISTRIBUTION, "uniform")) {
            case "uniform" -> "uniform";
            case "zipfian" -> "ycsb-zipf";
            case "latest" -> "latest:" + THETA;
            case "sequential" -> "seq";
            case "hotspot" ->
                "hotspot:" + percent(share("hotspotdatafraction", "0.2", 1)) + "/"
                        + percent(share("hotspotopnfraction", "0.8", 1));
            case "exponential" -> exponential();
            default ->
                throw properties.wrong(
                        DISTRIBUTION, "must be uniform, zipfian, latest, sequential, hotspot or exponential");
        };
    }

    /** YCSB's percentile is of a curve without end, and it draws again beyond the last key. Ours is of the keys alone. */
    private String exponential() {
        final double percentile = share("exponential.percentile", "95", PERCENT);
        final double fraction =
                properties.number("exponential.frac", "0.8571428571").doubleValue();
        if (percentile == 0 || percentile == 1) {
            throw properties.wrong("exponential.percentile", "must be more than 0 and less than 100");
        }
        if (fraction == 0) {
            throw properties.wrong("exponential.frac", "must be more than 0");
        }
        final double rate = -StrictMath.log1p(-percentile) / fraction;
        final double keys = Math.min(HALF, fraction);
        return "exp:" + percent(StrictMath.expm1(-rate * keys) / StrictMath.expm1(-rate)) + "/" + percent(keys);
    }

    private double share(final String name, final String otherwise, final int whole) {
        final double share = properties.number(name, otherwise).doubleValue() / whole;
        if (share > 1) {
            throw properties.wrong(name, "must be 0 to " + whole);
        }
        return share;
    }

    /** The options take neither 0 nor 100, so those become the nearest that they take. */
    private static String percent(final double share) {
        final BigDecimal step = BigDecimal.ONE.movePointLeft(PERCENT_DIGITS);
        return new BigDecimal(share * PERCENT, MathContext.DECIMAL64)
                .setScale(PERCENT_DIGITS, RoundingMode.HALF_UP)
                .max(step)
                .min(BigDecimal.valueOf(PERCENT).subtract(step))
                .stripTrailingZeros()
                .toPlainString();
    }

    private long fields() {
        return properties.whole("fieldcount", DECIMAL, MAX_FIELDS);
    }

    /** Whether records vary in a way that no option describes. */
    private boolean isAveraged() {
        final String lengths = properties.text(FIELD_LENGTHS, "constant");
        return lengths.equals("zipfian") || (lengths.equals("uniform") && fields() != 1);
    }

    /** A record is one value. */
    private String valueSize() {
        final long longest = properties.whole("fieldlength", PERCENT, MAX_FIELD_BYTES);
        final String lengths = properties.text(FIELD_LENGTHS, "constant");
        if (lengths.equals("constant")) {
            return Long.toString(fields() * longest);
        }
        if (!lengths.equals("uniform") && !lengths.equals("zipfian")) {
            throw properties.wrong(
                    FIELD_LENGTHS, "is not supported: use constant, uniform or zipfian, or give --value-size");
        }
        final long shortest = properties.whole("minfieldlength", Math.min(1, longest), longest);
        if (!isAveraged()) {
            return "uniform:" + shortest + "-" + longest;
        }
        double weights = 0;
        double sum = 0;
        for (long length = shortest; length <= longest; length++) {
            final double weight = lengths.equals("uniform") ? 1 : Math.pow((double) (length - shortest + 1), -THETA);
            weights += weight;
            sum += weight * (double) length;
        }
        return Long.toString(Math.round((double) fields() * sum / weights));
    }
}
