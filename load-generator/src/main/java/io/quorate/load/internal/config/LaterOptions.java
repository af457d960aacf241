package io.quorate.load.internal.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Options that some release did not record, each with the value that describes what that release did. Runs and loads are compared with these values
 * left out, so a new option does not make the records of an earlier release differ.
 *
 * <p><b>Threads.</b> Any.
 */
public final class LaterOptions {
    /** Member of a run's configuration that identifies the keys in its trace file. It is no option, and some releases did not record it. */
    public static final String TRACE_DIGEST = "trace-sha256";

    /** The value of {@code --warmup} that lets a load of unknown length come before the planned one. */
    public static final String AUTO_WARMUP = "auto";

    private static final Set<String> ZIPF_WORKLOADS = Set.of("ycsb-a", "ycsb-b", "ycsb-c", "ycsb-f");

    /** A new option of run or load that has a default belongs here. ReleasedCommandsTest fails without it. */
    private static final Map<String, String> IMPLIED = Map.ofEntries(
            Map.entry("tls", "false"),
            Map.entry("transport", "grpc"),
            Map.entry("idle", "sleep"),
            Map.entry("redis-prefix", "q:"),
            Map.entry("pacers", "auto"),
            Map.entry("clients", "1"),
            Map.entry("read-fan-out", "all"));

    private LaterOptions() {}

    /**
     * Whether an option's value says no more than a record without that option.
     *
     * @param name the option, without hyphens
     * @param value its recorded value
     */
    public static boolean isImplied(final String name, final String value) {
        return value.equals(IMPLIED.get(name));
    }

    /**
     * The unrecorded start of the planned load. With {@code auto} it is the default of the releases without that value,
     * so a seed gives the same measured operations in all of them.
     *
     * @param warmup a value of {@code --warmup}
     * @return a duration, as text
     */
    public static String plannedWarmup(final String warmup) {
        return warmup.equals(AUTO_WARMUP) ? "5s" : warmup;
    }

    /**
     * What a release that did not record an option did.
     *
     * @param name the option, without hyphens
     * @return its value, or null if every release records the option
     */
    public static @Nullable String implied(final String name) {
        return IMPLIED.get(name);
    }

    /**
     * The key distribution of a run that recorded only its workload, where that name stands for another distribution in this release.
     *
     * @param workload the recorded name
     * @return a value of {@code --key-dist}, or null if the name means the same in every release
     */
    public static @Nullable String unrecordedKeyDist(final String workload) {
        return ZIPF_WORKLOADS.contains(workload) ? "zipf:0.99" : null;
    }

    /**
     * Leaves out the options that {@link #isImplied are implied}.
     *
     * @param options values by name
     * @return the others, in the same order
     */
    public static Map<String, Object> without(final Map<String, ?> options) {
        final Map<String, Object> rest = new LinkedHashMap<>(options);
        rest.entrySet()
                .removeIf(option -> isImplied(option.getKey(), option.getValue().toString()));
        return rest;
    }
}
