package io.quorate.load.internal.workload;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A named workload: an operation mix, and defaults for key distribution and value size.
 *
 * <p>The YCSB core workloads A to D and F (Cooper et al.: Benchmarking cloud serving systems with YCSB, SoCC 2010) have YCSB's proportions,
 * key distributions and record size. A record is one value, so an update writes all of it.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param name in options and reports
 * @param keyChoice which keys they are about
 * @param valueSizes how long the values are; null if the workload leaves that open
 */
public record Preset(
        String name,
        Mix mix,
        KeyChoice keyChoice,
        @Nullable ValueSizes valueSizes,
        @Nullable Duration ttl) {
    /** Ten fields of 100 bytes. */
    private static final ValueSizes YCSB_RECORD = ValueSizes.fixed(1_000);

    private static final String MIX = "mix:";
    private static final List<Preset> ALL = List.of(
            ycsb("ycsb-a", "get=50,put=50", "ycsb-zipf"),
            ycsb("ycsb-b", "get=95,put=5", "ycsb-zipf"),
            ycsb("ycsb-c", "get=100", "ycsb-zipf"),
            ycsb("ycsb-d", "get=95,insert=5", "latest:0.99"),
            ycsb("ycsb-f", "get=50,rmw=50", "ycsb-zipf"),
            new Preset("read", Mix.parse("get=100"), KeyChoice.UNIFORM),
            new Preset("write", Mix.parse("put=100"), KeyChoice.UNIFORM),
            new Preset(
                    "sessions",
                    Mix.parse("get=80,put=20"),
                    KeyChoice.UNIFORM,
                    ValueSizes.fixed(1_000),
                    Duration.ofMinutes(30)),
            new Preset("rate-limits", Mix.parse("limit=100"), KeyChoice.parse("zipf:0.99")),
            new Preset("locks", Mix.parse("lock=100"), KeyChoice.UNIFORM),
            new Preset(
                    "documents",
                    Mix.parse("get=70,update=20,create=10"),
                    KeyChoice.UNIFORM,
                    ValueSizes.fixed(1_000),
                    null));

    /**
     * Creates a workload that leaves the size of values open.
     *
     * @param name in options and reports
     * @param keyChoice which keys they are about
     */
    public Preset(final String name, final Mix mix, final KeyChoice keyChoice) {
        this(name, mix, keyChoice, null, null);
    }

    private static Preset ycsb(final String name, final String mix, final String keys) {
        return new Preset(name, Mix.parse(mix), KeyChoice.parse(keys), YCSB_RECORD, null);
    }

    /**
     * Finds a workload.
     *
     * @param text a name, or {@code mix:} and a mix that {@link Mix#parse} reads, whose keys are chosen uniformly
     * @throws IllegalArgumentException if there is no such workload; the message names those that there are
     */
    public static Preset parse(final String text) {
        if (text.startsWith(MIX)) {
            final Mix mix = Mix.parse(text.substring(MIX.length()));
            return new Preset(MIX + mix, mix, KeyChoice.UNIFORM);
        }
        for (final Preset preset : ALL) {
            if (preset.name.equals(text)) {
                return preset;
            }
        }
        final SpecText spec = new SpecText("workload", text, "use " + names() + " or mix:get=95,put=5");
        throw spec.wrong(
                text.equals("ycsb-e")
                        ? "it needs range scans, which this store does not support"
                        : "there is no workload of that name");
    }

    /**
     * {@return whether a text is meant for {@link #parse}}
     *
     * @param text the value of an option
     */
    public static boolean isName(final String text) {
        return text.startsWith(MIX) || ALL.stream().anyMatch(preset -> preset.name.equals(text));
    }

    /** {@return whether a file of that name comes before the preset} Users give their own workloads such names. */
    public static boolean yieldsToFile(final String text) {
        return List.of("sessions", "rate-limits", "locks", "documents").contains(text);
    }

    /** {@return the TTL of the preset of that name; zero if there is none} */
    public static Duration ttlOf(final @Nullable String name) {
        return ALL.stream()
                .filter(preset -> preset.name.equals(name))
                .findFirst()
                .map(Preset::ttl)
                .orElse(Duration.ZERO);
    }

    private static String names() {
        return String.join(", ", ALL.stream().map(Preset::name).toList());
    }

    /** The canonical form, which {@link #parse} reads. */
    @Override
    public String toString() {
        return name;
    }
}
