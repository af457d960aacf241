package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Shares the processors of one Linux machine between processes that would have a machine each. Changes nothing unless the test runs as root. */
final class Processors {
    private static final String ALLOWED = "Cpus_allowed_list:";
    private static final int STEAL_COLUMN = 8;
    private static final long MS_PER_TICK = 10;

    private Processors() {}

    /**
     * Gives a process only the time that others leave on the last processor. On all of them, it could use up the quota of a virtual machine, whose
     * host then stops the other processes too.
     */
    static void holdBack(final Program program) throws IOException, InterruptedException {
        schedule(program, "--idle", allowed().replaceFirst(".*\\D", ""));
    }

    static void release(final Program program) throws IOException, InterruptedException {
        schedule(program, "--other", allowed());
    }

    /** How long the host has kept this machine's processors from running, summed over them. */
    static long stolenMs() throws IOException {
        final String all = Files.readAllLines(Path.of("/proc", "stat")).get(0);
        return MS_PER_TICK * Long.parseLong(all.split(" +", -1)[STEAL_COLUMN]);
    }

    private static String allowed() throws IOException {
        return Files.readAllLines(Path.of("/proc", "self", "status")).stream()
                .filter(line -> line.startsWith(ALLOWED))
                .map(line -> line.substring(ALLOWED.length()).strip())
                .findFirst()
                .orElseThrow();
    }

    private static void schedule(final Program program, final String policy, final String processors)
            throws IOException, InterruptedException {
        if ("root".equals(System.getProperty("user.name"))) {
            final String pid = Long.toString(program.pid());
            run("chrt", "--all-tasks", policy, "--pid", "0", pid);
            run("taskset", "--all-tasks", "--cpu-list", "--pid", processors, pid);
        }
    }

    /** Tries twice, because the command fails if a thread ends meanwhile. */
    private static void run(final String... command) throws IOException, InterruptedException {
        if (!succeeds(command)) {
            assertTrue(succeeds(command), String.join(" ", command));
        }
    }

    private static boolean succeeds(final String... command) throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return process.waitFor(1, TimeUnit.MINUTES) && process.exitValue() == 0;
    }
}
