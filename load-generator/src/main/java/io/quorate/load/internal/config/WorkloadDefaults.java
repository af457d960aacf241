package io.quorate.load.internal.config;

import io.quorate.load.internal.ycsb.YcsbWorkload;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The values that a YCSB file gives the options which the user has left open. */
final class WorkloadDefaults {

    /** Only {@code run} has a rate and a length in YCSB's sense. */
    private static final Set<String> OF_RUN = Set.of("rate", "ops", "duration");

    /** Options whose choice also decides another one. */
    private static final Map<String, List<String>> DECIDED_BY =
            Map.of("rate", List.of("closed", "steps"), "ops", List.of("duration"));

    private final CommandLine command;
    private final String file;
    private final YcsbWorkload workload;
    private final Set<String> taken;

    /**
     * Reads the file.
     *
     * @param overrides whether the user's value of an option comes before the file's
     * @param isChosen whether the user has set an option anywhere
     */
    WorkloadDefaults(
            final CommandLine command,
            final String file,
            final Predicate<String> overrides,
            final Predicate<String> isChosen) {
        this.command = command;
        this.file = file;
        try {
            this.workload = YcsbWorkload.read(file);
        } catch (final IOException | IllegalArgumentException e) {
            throw wrong(e);
        }
        final Set<String> options = ConfigNames.of(command.getCommandSpec()).keySet();
        this.taken = options.stream()
                .filter(name -> options.containsAll(OF_RUN) || !OF_RUN.contains(name))
                .filter(name -> !overrides.test(name))
                .filter(name ->
                        DECIDED_BY.getOrDefault(name, List.of()).stream().noneMatch(isChosen))
                .collect(Collectors.toSet());
    }

    @Nullable
    String value(final String option) {
        try {
            return taken.contains(option) ? workload.option(option) : null;
        } catch (final IllegalArgumentException e) {
            throw wrong(e);
        }
    }

    List<String> remarks() {
        return workload.remarks(taken).stream().map(line -> file + ": " + line).toList();
    }

    private ParameterException wrong(final Exception e) {
        final String problem = e instanceof AccessDeniedException ? "this user may not read the file" : e.getMessage();
        return new ParameterException(command, "--workload=" + file + ": " + problem, e);
    }
}
