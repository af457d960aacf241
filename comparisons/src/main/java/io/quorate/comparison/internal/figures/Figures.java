package io.quorate.comparison.internal.figures;

import io.quorate.bench.internal.Logs;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Rounds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that writes the figures of the docs. */
@Command(
        name = "comparisons/figures",
        mixinStandardHelpOptions = true,
        description = {
            "Runs comparisons, stores their results in comparisons/results, and writes the tables of the docs"
                    + " from all results that are stored there.",
            "A part that fails or is not steady gets no table. The others still run, and the exit code is 1."
        })
public final class Figures implements Callable<Integer> {

    private static final int FAILED = 1;
    private static final int COMMAND_SECONDS = 30;

    @Parameters(paramLabel = "PART", description = "Any of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Part> parts = new ArrayList<>();

    @Option(names = "--stored", description = "Measure nothing, and write the docs from the stored results.")
    private boolean isStored;

    @Option(
            names = "--smoke",
            description = "Only see that the parts work: measure very briefly, and write results and docs to"
                    + " comparisons/target/smoke.")
    private boolean isSmoke;

    @Option(names = "--no-build", description = "Use the jars that are there, and do not call Maven.")
    @SuppressWarnings("UnusedVariable") // for the script
    private boolean isBuilt;

    @Option(
            names = "--program",
            paramLabel = "JAR",
            description = "The quorate.jar to measure, with its plugins in the folder targets beside it (default:"
                    + " target/launcher/quorate.jar).")
    private @Nullable Path program;

    @Option(names = "--root", required = true, hidden = true)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path root;

    private Figures() {}

    /**
     * Measures and writes.
     *
     * @param args see {@code --help}
     */
    public static void main(final String[] args) {
        Logs.onlyWarnings();
        // After an interruption, no server stays behind.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        System.exit(new CommandLine(new Figures())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (isStored && (isSmoke || !parts.isEmpty())) {
            System.err.println("figures: --stored measures nothing: leave out --smoke and the names of parts");
            return CommandLine.ExitCode.USAGE;
        }
        final Path output = isSmoke ? root.resolve("comparisons/target/smoke") : root;
        final Path results = Files.createDirectories(output.resolve(Pages.RESULTS));
        final boolean succeeded = isStored || measure(results);
        if (!isSmoke && !isFitToShow(results)) {
            return FAILED;
        }
        for (final Map.Entry<String, String> page :
                Pages.generate(root, results).entrySet()) {
            final Path file = output.resolve(page.getKey());
            if (!Files.exists(file) || !Files.readString(file).equals(page.getValue())) {
                Files.createDirectories(file.toAbsolutePath().getParent());
                Files.writeString(file, page.getValue());
                System.out.println("written: " + file);
            }
        }
        return succeeded ? 0 : FAILED;
    }

    private static boolean isFitToShow(final Path results) {
        try {
            for (final Part part : Part.values()) {
                if (Files.exists(part.file(results))) {
                    Evidence.check(part, Row.read(part.file(results)));
                }
            }
            return true;
        } catch (final IOException e) {
            System.err.println("figures: " + e.getMessage());
            return false;
        }
    }

    private boolean measure(final Path results) throws IOException, InterruptedException {
        final String commit = commit();
        final Path jar = program == null ? root.resolve("target/launcher/quorate.jar") : program;
        final List<String> summary = new ArrayList<>();
        boolean succeeded = true;
        try (Measurements measurements = new Measurements(root, jar)) {
            for (final Part part : parts.isEmpty() ? EnumSet.allOf(Part.class) : EnumSet.copyOf(parts)) {
                System.out.printf("%n== %s%n", part);
                final long startNs = System.nanoTime();
                String problem = "";
                try {
                    final Results measured =
                            measurements.measure(part, isSmoke ? Rounds.SMOKE : part.publishedRounds());
                    measured.about("commit", commit);
                    if (part.usesRedis()) {
                        measured.about("redis", redisVersion());
                    }
                    if (!isSmoke) {
                        Evidence.check(part, measured.toRow());
                    } else if (!measured.isComplete()) {
                        throw new IOException("some measurements failed");
                    }
                    measured.write(part.file(results));
                } catch (final IOException | RuntimeException e) {
                    e.printStackTrace();
                    problem = "FAILED, nothing is stored: " + e;
                }
                succeeded &= problem.isEmpty();
                summary.add(String.format(
                        "%-10s %4d s  %s", part, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), problem));
            }
        } finally {
            System.out.println();
            summary.forEach(System.out::println);
        }
        return succeeded;
    }

    /** The commit of the source tree, marked if the code has changed since. */
    private String commit() throws InterruptedException {
        try {
            final String changes = git("status", "--porcelain", "-uno", "--", ":!*.md", ":!docs", ":!" + Pages.RESULTS);
            return git("rev-parse", "--short=8", "HEAD") + (changes.isEmpty() ? "" : " with changes");
        } catch (final IOException e) {
            return "unknown"; // Not a clone, or no git.
        }
    }

    private String git(final String... arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(arguments));
        return outputOf(command);
    }

    /** As in "Valkey 9.1.0". */
    private static String redisVersion() throws IOException, InterruptedException {
        return outputOf(List.of("redis-server", "--version")).replaceFirst(" server v=(\\S+).*", " $1");
    }

    private static String outputOf(final List<String> command) throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (!process.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException("failed: " + command);
            }
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        } finally {
            process.destroyForcibly();
        }
    }
}
