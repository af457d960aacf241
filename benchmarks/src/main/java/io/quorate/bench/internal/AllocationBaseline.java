package io.quorate.bench.internal;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The allocation limits of the gate: a JSON object that maps a benchmark's name, followed by any parameters in braces, to bytes per
 * operation.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * <p><b>Errors.</b> Anything else is refused with an {@link IllegalArgumentException} that explains why.
 *
 * @param allowedBytes by name and parameters, as {@link #nameOf} writes them
 */
record AllocationBaseline(SortedMap<String, Double> allowedBytes) {

    private static final Gson STRICT =
            new GsonBuilder().setStrictness(Strictness.STRICT).create();
    private static final Pattern NAME = Pattern.compile("(\\S+)(?: \\{(.+)})?");
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=(.*)");

    /** Copies the map. */
    AllocationBaseline {
        allowedBytes = Collections.unmodifiableSortedMap(new TreeMap<>(allowedBytes));
        if (allowedBytes.isEmpty()) {
            throw new IllegalArgumentException("a baseline without entries would pass whatever is measured");
        }
        allowedBytes.forEach((name, bytes) -> {
            parametersOf(name);
            if (bytes == null || bytes < 0) {
                throw new IllegalArgumentException(name + " is " + bytes + ", and must be a number of bytes");
            }
        });
    }

    /** Reads a file. */
    static AllocationBaseline read(final Path file) throws IOException {
        try {
            final SortedMap<String, Double> allowed =
                    STRICT.fromJson(Files.readString(file), new TypeToken<TreeMap<String, Double>>() {});
            return new AllocationBaseline(allowed == null ? new TreeMap<>() : allowed);
        } catch (final IllegalArgumentException | JsonParseException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    /** The key of a benchmark with these parameters. */
    static String nameOf(final String benchmark, final Map<String, String> parameters) {
        return benchmark + (parameters.isEmpty() ? "" : " " + new TreeMap<>(parameters));
    }

    /** Splits it, since JMH gives the values of a parameter to every benchmark of a run that has one of that name. */
    List<AllocationBaseline> perBenchmark() {
        final Map<String, SortedMap<String, Double>> parts = new TreeMap<>();
        allowedBytes.forEach((name, bytes) ->
                parts.computeIfAbsent(benchmarkOf(name), any -> new TreeMap<>()).put(name, bytes));
        return parts.values().stream().map(AllocationBaseline::new).toList();
    }

    /** The benchmarks that are listed, as patterns that match nothing else. */
    List<String> patterns() {
        final Set<String> patterns = new LinkedHashSet<>();
        for (final String name : allowedBytes.keySet()) {
            patterns.add("^" + Pattern.quote(benchmarkOf(name)) + "$");
        }
        return new ArrayList<>(patterns);
    }

    /** Every value that a parameter has in any entry. */
    Map<String, Collection<String>> parameters() {
        final Map<String, Collection<String>> values = new TreeMap<>();
        for (final String name : allowedBytes.keySet()) {
            parametersOf(name)
                    .forEach((parameter, value) -> values.computeIfAbsent(parameter, any -> new LinkedHashSet<>())
                            .add(value));
        }
        return values;
    }

    private static String benchmarkOf(final String name) {
        final int space = name.indexOf(' ');
        return space < 0 ? name : name.substring(0, space);
    }

    private static Map<String, String> parametersOf(final String name) {
        final Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            throw new IllegalArgumentException("\"" + name + "\" is not a benchmark's name and parameters");
        }
        final Map<String, String> values = new TreeMap<>();
        if (parts.group(2) != null) {
            for (final String part : parts.group(2).split(", ", -1)) {
                final Matcher parameter = PARAMETER.matcher(part);
                if (!parameter.matches()) {
                    throw new IllegalArgumentException("\"" + part + "\" of \"" + name + "\" is not parameter=value");
                }
                values.put(parameter.group(1), parameter.group(2));
            }
        }
        return values;
    }
}
