package io.quorate.comparison.internal.peers;

import io.quorate.bench.internal.ChildJvm;
import io.quorate.comparison.internal.results.Row;
import io.quorate.target.TargetProvider;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;

/**
 * The command {@code quorate}, laid out as in its archive. So it has the launcher's JVM options, and builds nothing.
 *
 * <p><b>Threads.</b> One.
 */
public final class Program {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path jar;
    private final Path launcher;
    private final Path folder;
    private int count;
    private List<String> runOptions = List.of();

    private Program(final Path jar, final Path launcher, final Path folder) {
        this.jar = jar;
        this.launcher = launcher;
        this.folder = folder;
    }

    /**
     * Lays the program out.
     *
     * @param jar its {@code quorate.jar}, with plugins in the folder {@code targets} beside it
     * @param launcher the script {@code quorate}
     * @param folder an empty one, also for what runs and servers write
     */
    public static Program in(final Path jar, final Path launcher, final Path folder)
            throws IOException, InterruptedException {
        if (!Files.isRegularFile(jar)) {
            throw new IOException("there is no " + jar + ": build it with ./quorate targets");
        }
        final Path copy = Files.createDirectory(folder.resolve("bin")).resolve("quorate");
        Files.copy(launcher, copy, StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(folder.resolve("lib"), jar.toAbsolutePath().getParent());
        final Program program = new Program(jar, copy, folder);
        // The launcher makes its class-data archive in the first run, which must not be one that is measured.
        program.runOptions = program.findRunOptions();
        return program;
    }

    /**
     * Returns a place that has not been used yet.
     *
     * @param name how its name begins
     * @return a path at which there is nothing
     */
    public Path newPath(final String name) {
        return folder.resolve(name + "-" + ++count);
    }

    Path plugin(final String name) throws IOException {
        final Path plugin = jar.resolveSibling("targets").resolve("quorate-target-" + name + ".jar");
        if (!Files.isRegularFile(plugin)) {
            throw new IOException("there is no " + plugin + ": build it with ./quorate targets");
        }
        return plugin;
    }

    List<String> command(final List<String> arguments) {
        final List<String> command = new ArrayList<>(List.of("env", "XDG_CACHE_HOME=" + folder, launcher.toString()));
        command.addAll(arguments);
        return command;
    }

    /** Runs a command to its end in a new JVM, and returns what it has printed. */
    String call(final List<String> arguments) throws IOException, InterruptedException {
        final Path log = newPath("log");
        return succeeds(arguments, log) ? Files.readString(log) : Files.readString(log) + "it failed, or timed out";
    }

    /** Runs a command that must succeed. */
    void require(final List<String> arguments) throws IOException, InterruptedException {
        final Path log = newPath("log");
        if (!succeeds(arguments, log)) {
            throw new IOException(arguments + " failed: " + Files.readString(log));
        }
    }

    private boolean succeeds(final List<String> arguments, final Path log) throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command(arguments))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            return process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
        } finally {
            process.destroyForcibly();
        }
    }

    /** {@code quorate run} in a new JVM. */
    FinishedRun run(final List<String> arguments) throws IOException, InterruptedException {
        final Path out = newPath("run");
        final List<String> all = new ArrayList<>(List.of("run", "--progress=off", "--out=" + out));
        all.addAll(arguments);
        return FinishedRun.in(out, call(all));
    }

    /** A JVM for {@link RepeatedRuns}, with the options that the launcher gives a run. */
    ChildJvm startRepeating(final Peer peer) throws IOException {
        final List<String> classPath = new ArrayList<>(List.of(jar.toString()));
        if (!peer.plugin().isEmpty()) {
            final Path provider = newPath("provider");
            Files.writeString(
                    Files.createDirectories(provider.resolve("META-INF/services"))
                            .resolve(TargetProvider.class.getName()),
                    KeptConnection.class.getName());
            classPath.add(provider.toString());
            // As a plugin, it would be loaded and compiled again for each run.
            classPath.add(plugin(peer.plugin()).toString());
        }
        classPath.add(System.getProperty("java.class.path"));
        return ChildJvm.start(runOptions, String.join(File.pathSeparator, classPath), RepeatedRuns.class);
    }

    private List<String> findRunOptions() throws IOException, InterruptedException {
        final Row run =
                run(List.of("--target=noop", "--warmup=0s", "--duration=100ms")).json();
        final List<String> options = new ArrayList<>(run.row("environment").texts("jvmArguments"));
        // Only a jar that is run by -jar says this by itself.
        try (JarFile program = new JarFile(jar.toFile())) {
            final String exports = program.getManifest().getMainAttributes().getValue("Add-Exports");
            for (final String name : exports == null ? new String[0] : exports.split(" ", -1)) {
                options.add("--add-exports=" + name + "=ALL-UNNAMED");
            }
        }
        return options;
    }
}
