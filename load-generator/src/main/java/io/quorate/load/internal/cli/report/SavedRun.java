package io.quorate.load.internal.cli.report;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.config.RecordedOptions;
import io.quorate.load.internal.recorded.FileDigest;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.workload.Preset;
import io.quorate.load.internal.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** A finished run, read from its folder. */
final class SavedRun {

    private static final String JSON = "run.json";

    private final Path folder;
    private final JsonObject root;
    private final JsonObject config;

    private SavedRun(final Path folder, final JsonObject root, final JsonObject config) {
        this.root = root;
        this.folder = folder;
        this.config = config;
    }

    /** Reads a run's options; a folder without a run, or with changed files, is a usage error. */
    static SavedRun read(final CommandSpec spec, final Path folder) {
        return read(spec, folder, JSON);
    }

    /** The same for the file of a sweep, a search or a load. */
    static SavedRun read(final CommandSpec spec, final Path folder, final String name) {
        final Path file = folder.resolve(name);
        try {
            final JsonObject root = RecordedRun.readJson(folder, name);
            if (!(root.get("config") instanceof JsonObject config)) {
                throw new UsageError(spec, file + " does not describe a run: it has no member config");
            }
            FileDigest.requireUnchanged(folder, root);
            return new SavedRun(folder, root, config);
        } catch (final IOException e) {
            throw new UsageError(spec, folder + " cannot be used as the run folder: " + FileErrors.of(e), e);
        }
    }

    Path folder() {
        return folder;
    }

    JsonObject json() {
        return root;
    }

    String keyPrefix() {
        return Objects.requireNonNullElse(option("key-prefix"), "");
    }

    /** One of several generators; its number counts from 0. */
    record Shard(int number, int count) {}

    Shard shard(final CommandSpec spec) {
        final String shard = option("shard");
        if (shard == null || shard.isEmpty()) {
            return new Shard(0, 1);
        }
        final String[] numbers = shard.split("/", -1);
        try {
            return new Shard(Integer.parseInt(numbers[0]) - 1, Integer.parseInt(numbers[numbers.length - 1]));
        } catch (final NumberFormatException e) {
            throw new UsageError(spec, "the run has shard=" + shard + ", which is not two numbers, for example 1/4");
        }
    }

    /** Selects the keys of this run's shard: it knows no others. */
    IntPredicate ownKeys(final CommandSpec spec) {
        final Shard own = shard(spec);
        return key -> Workload.owner(key, own.count()) == own.number();
    }

    Path file(final String name) {
        return folder.resolve(name);
    }

    /** {@return the run's value of an option, or null} */
    @Nullable
    String option(final String name) {
        final JsonElement value = config.get(name);
        if (value != null && value.isJsonArray()) {
            return StreamSupport.stream(value.getAsJsonArray().spliterator(), false)
                    .map(JsonElement::getAsString)
                    .collect(Collectors.joining(","));
        }
        return value == null || !value.isJsonPrimitive() ? null : value.getAsString();
    }

    /**
     * Sets options to those of the run; options of the current command take precedence.
     *
     * @param given the command that was parsed
     * @param into an object with options and mixins; options of other names stay out
     * @param check checks what has been filled in, as a usage error
     */
    void fill(final CommandSpec given, final Object into, final Runnable check) {
        final CommandLine command = new CommandLine(into).setCaseInsensitiveEnumValuesAllowed(true);
        final List<String> arguments = new ArrayList<>();
        for (final OptionSpec option : command.getCommandSpec().options()) {
            final String name = option.longestName();
            final OptionSpec now = given.findOption(name);
            final String saved = option(name.replaceFirst("^-+", ""));
            if (now != null && given.commandLine().getParseResult().hasMatchedOption(now)) {
                final List<String> values = now.originalStringValues();
                arguments.add(values.isEmpty() ? name : name + "=" + values.get(values.size() - 1));
            } else if (saved != null && !RecordedOptions.namesSecret(name.replaceFirst("^-+", ""), saved)) {
                arguments.add(name + "=" + saved);
            }
        }
        try {
            command.parseArgs(arguments.toArray(String[]::new));
            check.run();
        } catch (final ParameterException e) {
            throw new UsageError(given, "with the options of run " + folder + ": " + e.getMessage(), e);
        }
    }

    /** On Quorate, it decides which key space has the values. */
    long ttlMs() {
        final String ttl = option("ttl");
        return (ttl == null ? Preset.ttlOf(option("workload")) : new Durations().convert(ttl)).toMillis();
    }
}
