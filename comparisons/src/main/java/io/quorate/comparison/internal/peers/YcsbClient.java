package io.quorate.comparison.internal.peers;

import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * YCSB's own client under workload B. It cannot repeat a run in one JVM, so one run continues through all rounds, and is
 * suspended between its measurements. Its rates are those of its status lines.
 */
final class YcsbClient implements AutoCloseable {

    static final int THREADS = 16;

    private static final Pattern RATE = Pattern.compile("([\\d.]+) current ops/sec");
    private static final int TIMEOUT_S = 120;

    /** The first status lines after a suspension cover a part of it, or catch up. */
    private static final int RUN_IN_MS = 1_500;

    private final Path log;
    private final Process process;

    record Sample(double opsPerSecond) implements Cell.Sample {}

    /** Loads the records. The folder has the jars of the binding. */
    YcsbClient(final Path jars, final String seeds, final Path log) throws IOException, InterruptedException {
        this.log = log;
        final Process load = start(jars, seeds, "-load");
        try {
            if (!load.waitFor(TIMEOUT_S, TimeUnit.SECONDS)
                    || !Files.readString(log).contains("Return=OK, 10000")) {
                throw new IOException("YCSB did not load its records: " + Files.readString(log));
            }
        } finally {
            load.destroyForcibly();
        }
        this.process = start(jars, seeds, "-t");
    }

    private Process start(final Path jars, final String seeds, final String phase) throws IOException {
        final List<String> command = Jvm.command(
                "-Duser.language=en",
                "-cp",
                jars + "/*" + File.pathSeparator + jars + "/lib/*",
                "site.ycsb.Client",
                phase,
                "-s");
        Stream.of(
                        "db=io.quorate.ycsb.QuorateDB",
                        "quorate.url=quorate://" + seeds + "?timeout=60s",
                        "threadcount=" + THREADS,
                        "workload=site.ycsb.workloads.CoreWorkload",
                        "recordcount=10000",
                        "operationcount=1000000000",
                        "maxexecutiontime=1800",
                        "status.interval=1",
                        "requestdistribution=zipfian",
                        "readproportion=0.95",
                        "updateproportion=0.05")
                .forEach(property -> command.addAll(List.of("-p", property)));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    Sample measure(final Duration length) throws IOException, InterruptedException {
        signal("-CONT");
        TimeUnit.MILLISECONDS.sleep(RUN_IN_MS);
        final int from = rates().length;
        final int to = from + (int) Math.max(1, length.toSeconds());
        if (!Poll.withinSeconds(TIMEOUT_S, () -> rates().length >= to)
                || Files.readString(log).contains("-FAILED")) {
            throw new IOException("YCSB has stopped, or operations failed: " + Files.readString(log));
        }
        signal("-STOP");
        return new Sample(Arrays.stream(rates(), from, to).average().orElseThrow());
    }

    private double[] rates() {
        try {
            return RATE.matcher(Files.readString(log))
                    .results()
                    .mapToDouble(rate -> Double.parseDouble(rate.group(1)))
                    .toArray();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void signal(final String name) throws IOException, InterruptedException {
        final Process kill = new ProcessBuilder("kill", name, Long.toString(process.pid())).start();
        if (!kill.waitFor(TIMEOUT_S, TimeUnit.SECONDS) || kill.exitValue() != 0) {
            throw new IOException("YCSB has ended: " + Files.readString(log));
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
