package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.workload.KeyChoice;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.ValueSizes;
import io.quorate.load.internal.workload.Workload;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for operations and their keys. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class WorkloadOptions {

    private static final Duration LONGEST_TTL = Duration.ofDays(365);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private KeySpaceOptions keySpace;

    @Option(
            names = "--mix",
            paramLabel = "OP=WEIGHT,...",
            description =
                    "Operation mix: weights of get, put, insert, delete, rmw (a read, then a write to the same key),"
                            + " mget (a read of 10 keys; mget:25 reads 25),"
                            + " cas and increment on counters, lock (take a lock and free it), limit (count within a window of time),"
                            + " and update (an atomic change) and create (putIfAbsent of a new key) on documents, which gets then read (default: get=95,put=5).")
    private @Nullable String mix;

    @Option(
            names = "--key-dist",
            paramLabel = "DISTRIBUTION",
            description = "Key distribution: uniform; zipf:THETA; ycsb-zipf, with the constants of YCSB; latest:THETA,"
                    + " mostly new keys; hotspot:20/80, 80%% of operations on 20%% of keys; exp:95/14, exponential,"
                    + " 95%% of operations on 14%% of keys; seq, in order; trace:FILE, one key number per line"
                    + " (default: uniform).")
    private @Nullable String keyDistribution;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            converter = Durations.class,
            description =
                    "Let the values that the load writes expire after this time, for example 30s. It replaces the TTLs of a trace. The keys that"
                            + " are written before the load do not expire. On Quorate, all values are then atomic keys. Locks and limits expire after this time too, by default after 10s.")
    private @Nullable Duration ttl;

    @Option(
            names = "--no-preload",
            description =
                    "Do not write the keys before the load. A key is checked only after the load has written to it."
                            + " Until then, its values count as not judged, unless quorate load wrote them with the"
                            + " same --seed.")
    private boolean noPreload;

    /** {@return the options for keys and values} */
    public KeySpaceOptions keySpace() {
        return keySpace;
    }

    /** {@return the given seed, or a random one that stays the same} */
    public long seed() {
        return keySpace.seed();
    }

    /** {@return whether to write the keys before the load} */
    public boolean isPreloaded() {
        return !noPreload;
    }

    /** Returns the workload of a trace. */
    Workload replay(final int maxValueBytes, final Function<ValueSizes, Replay> replay) {
        return keySpace.replay(maxValueBytes, ttlMs(), replay);
    }

    private long ttlMs() {
        if (ttl == null) {
            return keySpace.presetTtl().toMillis();
        }
        if (ttl.compareTo(LONGEST_TTL) > 0 || ttl.toMillis() < 1) {
            throw new UsageError(
                    spec, "--ttl=" + Durations.text(ttl) + " must be 1ms to 8760h: leave it out for values that stay");
        }
        return ttl.toMillis();
    }

    /** Returns options that this program chose, by name: the seed, and what a preset stands for. */
    public Map<String, @Nullable Object> decided(final Workload planned) {
        final Map<String, @Nullable Object> decided = keySpace.decided();
        decided.put("mix", planned.mix().toString());
        decided.put("key-dist", planned.keyChoice().toString());

        return decided;
    }

    /**
     * Returns the workload for a limited key and value size; an invalid option is a usage error. Its run number is unique, so values of
     * earlier runs cannot pass for its own.
     */
    public Workload workload(final int maxKeyBytes, final int maxValueBytes) {
        return keySpace.workload(maxKeyBytes, maxValueBytes, KeySpaceOptions.newRunNumber(), builder -> {
            builder.ttlMs(ttlMs());
            if (mix != null) {
                builder.mix(Mix.parse(mix));
            }
            if (keyDistribution != null) {
                builder.keyChoice(KeyChoice.parse(keyDistribution));
            }
        });
    }
}
