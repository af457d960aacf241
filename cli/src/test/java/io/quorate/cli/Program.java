package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/** The packaged program in a process of its own, started as the launcher starts it. */
public final class Program implements AutoCloseable {

    private static final long LONG_S = 120;
    private static final int SIGINT = 2;
    private static final String LITTLE_INLINING = "-XX:C1MaxInlineSize=8";
    private static final int FIRST_JDK_THAT_WARNS_OF_UNSAFE = 23;
    private static final List<String> QUIET = Runtime.version().feature() >= FIRST_JDK_THAT_WARNS_OF_UNSAFE
            ? List.of("--sun-misc-unsafe-memory-access=allow")
            : List.of();

    private final Process process;
    private final Path out;
    private final Path err;

    private Program(final Process process, final Path out, final Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    public static Program start(final Path folder, final String... args) throws IOException {
        return start(folder, Map.of(), args);
    }

    /** With more in its environment. */
    public static Program start(final Path folder, final Map<String, String> environment, final String... args)
            throws IOException {
        final List<String> command = commandOf(todaysJar(), args);
        if (args[0].equals("node")
                && command.stream().anyMatch(arg -> arg.startsWith("--listen"))
                && command.stream().noneMatch(arg -> arg.startsWith("--warmup"))) {
            command.add("--warmup=0s");
        }
        return start(folder, args[0], command, environment);
    }

    /** The program of another jar, such as that of a release. */
    public static Program startOther(final Path jar, final Path folder, final String... args) throws IOException {
        return jar.equals(todaysJar()) ? start(folder, args) : start(folder, args[0], commandOf(jar, args), Map.of());
    }

    private static Path todaysJar() {
        return Path.of(System.getProperty("quorate.jar"));
    }

    private static List<String> commandOf(final Path jar, final String... args) throws IOException {
        final List<String> command = Jvm.command(QUIET.toArray(String[]::new));
        // Not every JVM can share classes.
        if (System.getProperty("java.vm.info").contains("sharing") && !OS.WINDOWS.isCurrentOs()) {
            command.add("-XX:SharedArchiveFile=" + ClassArchive.of(jar, todaysJar()));
        }
        // Most of these programs end within seconds, before better compiled code would pay.
        command.addAll(List.of(Jvm.SHORT_LIVED, LITTLE_INLINING, "-jar", jar.toString()));
        command.addAll(List.of(args));
        return command;
    }

    /** Another program, from the classes of the tests. */
    public static Program startClass(
            final Path folder, final String jvmOption, final Class<?> program, final String... args)
            throws IOException {
        return startClass(folder, Map.of(), jvmOption, program, args);
    }

    /** The same, with more in its environment. */
    public static Program startClass(
            final Path folder,
            final Map<String, String> environment,
            final String jvmOption,
            final Class<?> program,
            final String... args)
            throws IOException {
        final List<String> command = Jvm.command(QUIET, program, args);
        command.add(1, jvmOption);
        return start(folder, program.getSimpleName(), command, environment);
    }

    /** Any command line. */
    public static Program start(
            final Path folder, final String name, final List<String> command, final Map<String, String> environment)
            throws IOException {
        final Path out = Files.createTempFile(folder, name, ".out");
        final Path err = Files.createTempFile(folder, name, ".err");
        final ProcessBuilder process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        process.environment().putAll(environment);
        return new Program(process.start(), out, err);
    }

    public static Cli.Result run(final Path folder, final String... args) throws IOException, InterruptedException {
        try (Program program = start(folder, args)) {
            return program.end();
        }
    }

    /** Waits for its end. */
    public Cli.Result end() throws IOException, InterruptedException {
        return end(LONG_S);
    }

    /** Waits longer, or not as long, for its end. */
    public Cli.Result end(final long limitS) throws IOException, InterruptedException {
        if (!process.waitFor(limitS, TimeUnit.SECONDS)) {
            throw new AssertionError("still runs after " + limitS + " s: " + out() + err());
        }
        return new Cli.Result(process.exitValue(), out(), err());
    }

    public String out() throws IOException {
        return Files.readString(out, StandardCharsets.UTF_8);
    }

    public String err() throws IOException {
        return Files.readString(err, StandardCharsets.UTF_8);
    }

    /** Waits for a line on standard output. */
    public Matcher awaitOut(final String pattern) throws InterruptedException {
        return await(out, pattern, LONG_S);
    }

    /** Whether standard error has this by now. */
    public boolean hasSaid(final String pattern) {
        return Pattern.compile(pattern).matcher(readable(err)).find();
    }

    /** Waits for a line on standard error. */
    public Matcher awaitErr(final String pattern) throws InterruptedException {
        return awaitErr(pattern, LONG_S);
    }

    public Matcher awaitErr(final String pattern, final long limitS) throws InterruptedException {
        return await(err, pattern, limitS);
    }

    private Matcher await(final Path file, final String pattern, final long limitS) throws InterruptedException {
        final Matcher[] found = new Matcher[1];
        final Pattern compiled = Pattern.compile(pattern);
        final boolean isThere = Poll.withinSeconds(limitS, () -> {
            found[0] = compiled.matcher(readable(file));
            return found[0].find() || !process.isAlive();
        });
        if (!isThere || !found[0].reset(readable(file)).find()) {
            throw new AssertionError("no " + pattern + " from a program that "
                    + (process.isAlive() ? "runs" : "has ended with " + process.exitValue()) + ":\n" + readable(out)
                    + readable(err));
        }
        return found[0];
    }

    /** A metric of a node with {@code --metrics-listen}. */
    public double metric(final String name) {
        try {
            final URLConnection page =
                    URI.create(awaitOut("http://\\S+/metrics").group()).toURL().openConnection();
            page.setReadTimeout((int) TimeUnit.SECONDS.toMillis(LONG_S));
            try (InputStream in = page.getInputStream()) {
                final String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                final Matcher line =
                        Pattern.compile("(?m)^" + name + "(?:\\{.*})? (\\S+)").matcher(text);
                assertTrue(line.find(), () -> "no " + name + " in " + text);
                return Double.parseDouble(line.group(1));
            }
        } catch (final IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** The most memory that the whole process has had; on Linux. */
    public long peakMemoryKb() throws IOException {
        for (final String line : Files.readAllLines(Path.of("/proc/" + pid() + "/status"))) {
            if (line.startsWith("VmHWM:")) {
                return Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        throw new IOException("process " + pid() + " does not say how much memory it used");
    }

    public long pid() {
        return process.pid();
    }

    public void signal(final String name) throws IOException, InterruptedException {
        signal(process.pid(), name);
    }

    public static void signal(final long pid, final String name) throws IOException, InterruptedException {
        final Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start();
        if (!kill.waitFor(LONG_S, TimeUnit.SECONDS) || kill.exitValue() != 0) {
            throw new AssertionError("cannot send " + name + " to process " + pid);
        }
    }

    public static void signalOwnJvm(final String name) {
        try {
            signal(ProcessHandle.current().pid(), name);
        } catch (final IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Ends it as a crash of the machine would. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        if (!process.waitFor(LONG_S, TimeUnit.SECONDS)) {
            throw new AssertionError("process " + process.pid() + " cannot be killed");
        }
    }

    /** A shell that puts a command into the background makes it deaf to Ctrl-C, which the JVM honours. */
    public static void assumeInterruptsAreHeard() throws IOException {
        assumeIsHeard(SIGINT);
    }

    public static void assumeIsHeard(final int signal) throws IOException {
        final Path status = Path.of("/proc/self/status");
        if (Files.exists(status)) {
            for (final String line : Files.readAllLines(status)) {
                if (line.startsWith("SigIgn:")) {
                    final long ignored = Long.parseUnsignedLong(
                            line.substring("SigIgn:".length()).strip(), 16);
                    Assumptions.assumeTrue(
                            (ignored >>> (signal - 1) & 1) == 0, "signal " + signal + " is ignored here");
                }
            }
        }
    }

    public static boolean isAlive(final long pid) {
        return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }

    private static String readable(final Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends it, if it still runs, by its process id. */
    @Override
    public void close() {
        process.destroyForcibly();
    }
}
