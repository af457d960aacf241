package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.internal.files.Excerpt;
import io.quorate.load.internal.config.ConfigDefaults;
import io.quorate.load.internal.config.ResolvedConfig;
import io.quorate.load.internal.workload.Preset;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.ValueSizes;
import io.quorate.load.internal.workload.ValueStamp;
import io.quorate.load.internal.workload.Workload;
import io.quorate.validation.KeyValuePolicy;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Options for keys and their values. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class KeySpaceOptions {

    private static final int MAX_KEYS = 100_000_000;
    private static final int LONGEST_PREFIX = 100;
    private static final Pattern PREFIX = Pattern.compile("[!-~&&[^'\"\\[\\]]]{1," + LONGEST_PREFIX + "}");
    private static final SecureRandom RANDOM = new SecureRandom();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--workload",
            paramLabel = "NAME|FILE",
            description = "Preset workload: ycsb-a, ycsb-b, ycsb-c, ycsb-d or ycsb-f, with the operation mix, key"
                    + " distribution and 1,000-byte records of YCSB; read; write; sessions; rate-limits; locks; or documents. Or a workload file of YCSB, which"
                    + " also sets keys, operations and rate. Other options take precedence. quorate load uses only the"
                    + " value size and a file's number of keys.")
    private @Nullable String preset;

    @Option(
            names = "--keys",
            paramLabel = "COUNT",
            defaultValue = "10k",
            converter = Numbers.Whole.class,
            description = "Number of keys (default: ${DEFAULT-VALUE}).")
    private int keys;

    @Option(
            names = "--key-size",
            paramLabel = "BYTES",
            defaultValue = "15",
            converter = Numbers.SmallBytes.class,
            description = "Key length in bytes (default: ${DEFAULT-VALUE}).")
    private int keySize;

    @Option(
            names = "--value-size",
            paramLabel = "BYTES",
            defaultValue = "128",
            description =
                    "Value length in bytes: a number; uniform:A-B; lognormal:MEDIAN,P99; or sizes with weights, such"
                            + " as list:64*80,1024*15,65536*5 (default: ${DEFAULT-VALUE}, or that of --workload).")
    private String valueSize;

    @Option(
            names = "--compressible",
            paramLabel = "SHARE",
            defaultValue = "0",
            description = "Compressible fraction of each value, 0 to 1 (default: ${DEFAULT-VALUE}).")
    private String compressible;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description = "Seed for arrivals, operations, keys and values (default: random; the run prints it).")
    private @Nullable Long seed;

    @Option(
            names = "--overwrite",
            description =
                    "Overwrite and delete keys even if they have values that no load has written, and replay a trace under its real names."
                            + " Only the command line can allow this.")
    private boolean overwrite;

    @Option(
            names = "--key-prefix",
            paramLabel = "TEXT",
            description = "Put this text before every key, in addition to --key-size. It keeps two loads apart, or"
                    + " within the keys that a user may access.")
    private @Nullable String keyPrefix;

    @Option(
            names = "--allow-overflow",
            description = "Let a load fill a server that holds other keys. These may then be evicted, or their"
                    + " writes refused. Only the command line can allow this.")
    private boolean overflow;

    /** {@return whether the load may fill a server that holds other keys} */
    public boolean mayOverflow() {
        return overflow;
    }

    /** {@return what stands before every key; empty for nothing} */
    public String keyPrefix() {
        if (keyPrefix != null && !PREFIX.matcher(keyPrefix).matches()) {
            throw new UsageError(
                    spec,
                    "--key-prefix=" + Excerpt.of(keyPrefix, LONGEST_PREFIX) + " must be 1 to " + LONGEST_PREFIX
                            + " printable ASCII characters, without spaces, quotes and square brackets: for example team-a/");
        }
        return keyPrefix == null ? "" : keyPrefix;
    }

    /** {@return whether values that no load has written may be changed} */
    public boolean mayOverwrite() {
        return overwrite;
    }

    /** {@return a random run number} */
    static int newRunNumber() {
        return RANDOM.nextInt(ValueStamp.RUNS);
    }

    /** {@return the given seed, or a random one that stays the same} */
    public long seed() {
        if (seed == null) {
            // 48 bits can be read, typed, and kept by every JSON reader.
            seed = RANDOM.nextLong() >>> 16;
        }
        return seed;
    }

    /** Takes the seed that all generators of a load have. */
    public void useSeed(final long common) {
        seed = common;
    }

    /** {@return whether a seed was given or drawn} */
    public boolean hasSeed() {
        return seed != null;
    }

    /** {@return what this program chose, by option name: the seed, and the value size of a preset; after {@link #workload}} */
    public Map<String, @Nullable Object> decided() {
        final Map<String, @Nullable Object> decided = new HashMap<>();
        decided.put("seed", String.valueOf(seed()));
        decided.put("value-size", valueSize());
        // The other options say all that a file has set, so the run can be repeated without it.
        decided.put("workload", preset());
        return decided;
    }

    Duration presetTtl() {
        return Preset.ttlOf(preset());
    }

    /** Null also for a file, which has become the defaults of the options. */
    private @Nullable String preset() {
        return fileRemarks() == null ? preset : null;
    }

    private @Nullable List<String> fileRemarks() {
        return ConfigDefaults.workloadRemarks(spec.commandLine().getCommandSpec());
    }

    /** A preset's size replaces the default. A preset on the command line also replaces the size in a file. */
    private String valueSize() {
        final String name = preset();
        final ValueSizes ofPreset = name == null ? null : Preset.parse(name).valueSizes();
        if (ofPreset == null) {
            return valueSize;
        }
        // The spec may be that of a group of options which these are a part of.
        final CommandSpec command = spec.commandLine().getCommandSpec();
        final ParseResult typed = command.commandLine().getParseResult();
        final boolean isChosen = typed.hasMatchedOption("--workload")
                ? typed.hasMatchedOption("--value-size")
                : ResolvedConfig.isSet(command, "value-size");
        return isChosen ? valueSize : Integer.toString(ofPreset.max());
    }

    /** Returns the workload of a trace, which is given the sizes for values of unknown length. */
    Workload replay(final int maxValueBytes, final long ttlMs, final Function<ValueSizes, Replay> replay) {
        try {
            return Workload.builder()
                    .seed(seed())
                    .runNumber(newRunNumber())
                    .ttlMs(ttlMs)
                    .compressible(ValueSizes.parseCompressible(compressible))
                    .replay(replay.apply(ValueSizes.parse(valueSize, maxValueBytes)))
                    .build();
        } catch (final IllegalArgumentException e) {
            throw invalid(e, maxValueBytes);
        }
    }

    /** Returns a workload on these keys; an invalid option is a usage error. */
    public Workload workload(
            final int maxKeyBytes,
            final int maxValueBytes,
            final int runNumber,
            final Consumer<Workload.Builder> more) {
        for (final String remark : Objects.requireNonNullElse(fileRemarks(), List.<String>of())) {
            spec.commandLine().getErr().println("quorate: " + remark);
        }
        if (keys < 1 || keys > MAX_KEYS) {
            throw new UsageError(spec, "--keys=" + keys + " must be 1 to " + MAX_KEYS);
        }
        final int longest = maxKeyBytes - keyPrefix().length();
        if (keySize > longest) {
            throw new UsageError(
                    spec,
                    "--key-size=" + keySize + " must be at most " + longest
                            + (keyPrefix == null ? "" : " after --key-prefix"));
        }
        try {
            final Workload.Builder builder = Workload.builder();
            final String name = preset();
            if (name != null) {
                builder.preset(Preset.parse(name));
            }
            more.accept(builder);
            return builder.seed(seed())
                    .runNumber(runNumber)
                    .keyCount(keys)
                    .keySize(keySize)
                    .keyPrefix(keyPrefix())
                    .valueSizes(ValueSizes.parse(valueSize(), maxValueBytes))
                    .compressible(ValueSizes.parseCompressible(compressible))
                    .build();
        } catch (final IllegalArgumentException e) {
            throw invalid(e, maxValueBytes);
        }
    }

    private UsageError invalid(final IllegalArgumentException e, final int maxValueBytes) {
        final boolean isTooLong =
                String.valueOf(e.getMessage()).matches(".*must be \\d+ to " + maxValueBytes + "\\b.*");
        final boolean isText = maxValueBytes == KeyValuePolicy.original().maxValueBytes();
        return new UsageError(
                spec, "--" + e.getMessage() + (isTooLong && isText ? ". Longer values need --binary" : ""));
    }
}
