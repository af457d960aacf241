package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A load by the packaged program on a server of another kind, by the plugin for it: half gets, half puts, on few keys. */
public final class PluginRun implements AutoCloseable {

    private static final int MOST_SECONDS = 100;

    private final Path out;
    private final Program program;

    private PluginRun(final Path out, final Program program) {
        this.out = out;
        this.program = program;
    }

    /**
     * Starts a load.
     *
     * @param folder for the run folder and the output
     * @param url what to put under load
     * @param options more options of {@code run}
     */
    static PluginRun start(final Path folder, final String url, final String... options) throws IOException {
        final Path out = folder.resolve("run");
        final List<String> args = new ArrayList<>(List.of(
                "run",
                "--target=" + url,
                "--plugin-path=" + plugin(url.split("[-:]", 2)[0]),
                "--mix=get=50,put=50",
                "--keys=100",
                "--rate=100",
                "--warmup=1s",
                "--dial-timeout=60s",
                "--progress=plain",
                "--out=" + out));
        for (final String option : options) {
            final String name = option.split("=", 2)[0] + "=";
            args.removeIf(usual -> usual.startsWith(name));
            args.add(option);
        }
        return new PluginRun(out, Program.start(folder, args.toArray(String[]::new)));
    }

    /** The plugin for a scheme, as the build has made it. */
    public static Path plugin(final String scheme) {
        return built("load-target-" + scheme, "quorate-target-" + scheme + ".jar");
    }

    /** A file that the build has made in a module below {@code load-targets}, in an output folder like the program's. */
    static Path built(final String module, final String file) {
        final Path program = Path.of(System.getProperty("quorate.jar")).toAbsolutePath();
        return Project.file("load-targets/" + module)
                .resolve(Project.file("cli").relativize(program.resolveSibling(file)));
    }

    /** Waits until a second of the load is over, warm-up included. A busy machine may not tell of each second. */
    void awaitSecond(final int second) throws InterruptedException {
        final String seconds = IntStream.range(second, second + MOST_SECONDS)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining("|"));
        program.awaitErr("(?m)^ +(" + seconds + ") s  (load|drain) ");
    }

    Cli.Result end() throws IOException, InterruptedException {
        return program.end();
    }

    /** Waits for the end of a run that must have seen a cluster break its promise; returns the evidence. */
    String violations() throws IOException, InterruptedException {
        final Cli.Result result = program.end();
        assertTrue(result.exitCode() == ExitCode.VIOLATION, result.toString());
        return Files.readString(out.resolve("violations.jsonl"));
    }

    /** Waits for the end of a run that has seen no broken promise, whatever else has failed; returns what the check says. */
    Map<?, ?> check() throws IOException, InterruptedException {
        final Cli.Result result = program.end();
        assertTrue(
                List.of(ExitCode.OK, ExitCode.FAILED, ExitCode.RATE_NOT_HELD).contains(result.exitCode()),
                result.toString());
        final Map<?, ?> check = (Map<?, ?>)
                Json.object(Files.readString(out.resolve("run.json"))).get("check");
        assertTrue(Json.number(check, "reads") > 0, result.toString());
        return check;
    }

    @Override
    public void close() {
        program.close();
    }
}
