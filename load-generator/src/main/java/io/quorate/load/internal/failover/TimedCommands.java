package io.quorate.load.internal.failover;

import io.quorate.target.TargetEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the user's commands at their times, each in a shell of its own. None waits for another, and the load waits for none.
 *
 * <p><b>Threads.</b> One calls these methods.
 */
public final class TimedCommands implements AutoCloseable {

    /** In a run folder: the output of the commands. It has no digests, since what they have started may keep writing. */
    private static final String FOLDER = "commands";

    private static final List<String> SHELL =
            System.getProperty("os.name", "").startsWith("Windows") ? List.of("cmd", "/c") : List.of("sh", "-c");

    private final Path runFolder;
    private final TargetEvents events;
    private final CountDownLatch loadEnded = new CountDownLatch(1);
    private final List<Execution> executions;

    /**
     * Prepares to run them.
     *
     * @param commands possibly none
     * @param runFolder where their output goes
     * @param events hears of each start
     */
    public TimedCommands(final List<TimedCommand> commands, final Path runFolder, final TargetEvents events) {
        this.runFolder = runFolder;
        this.events = events;
        this.executions = commands.stream().map(Execution::new).toList();
    }

    /**
     * Begins to wait for their times.
     *
     * @param startNs the start of the run, on the clock of {@link System#nanoTime}
     */
    public void start(final long startNs) {
        for (final Execution execution : executions) {
            final Thread thread = new Thread(() -> execution.startWhenDue(startNs), "quorate-at");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /**
     * Starts no more commands, and waits for those that run.
     *
     * @param timeout for all together; then they are killed
     * @throws InterruptedException if the thread is interrupted
     */
    public List<CommandEnd> end(final Duration timeout) throws InterruptedException {
        loadEnded.countDown();
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        final List<CommandEnd> ends = new ArrayList<>();
        for (final Execution execution : executions) {
            final TimedCommand command = execution.command;
            ends.add(new CommandEnd(command.name(), command.at().toNanos(), execution.problem(deadlineNs)));
        }
        return ends;
    }

    /** Kills the commands that still run. What a finished command has left in the background stays. */
    @Override
    public void close() {
        loadEnded.countDown();
        executions.forEach(Execution::kill);
    }

    private final class Execution {
        private final TimedCommand command;
        private final String log;
        private @Nullable Process process;
        private String whyNotStarted = "was not run, because the load ended before";

        Execution(final TimedCommand command) {
            this.command = command;
            this.log = FOLDER + "/" + command.number() + ".log";
        }

        void startWhenDue(final long startNs) {
            try {
                if (!loadEnded.await(startNs + command.at().toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    launch();
                }
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private synchronized void launch() {
            if (loadEnded.getCount() == 0) {
                return;
            }
            final List<String> words = new ArrayList<>(SHELL);
            words.add(command.line());
            events.event("command", null, command.name());
            try {
                Files.createDirectories(runFolder.resolve(FOLDER));
                process = new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(runFolder.resolve(log).toFile())
                        .start();
                process.getOutputStream().close();
            } catch (final IOException e) {
                whyNotStarted = "could not be started: " + e.getMessage();
            }
        }

        synchronized @Nullable String problem(final long deadlineNs) throws InterruptedException {
            if (process == null) {
                return whyNotStarted;
            }
            if (!process.waitFor(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                kill();
                return "was killed, because it did not end with the load: end it with & to leave it running";
            }
            return process.exitValue() == 0 ? null : "ended with exit code " + process.exitValue() + ": see " + log;
        }

        synchronized void kill() {
            if (process != null && process.isAlive()) {
                // The shell first, or it would continue with its next command.
                final List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }
}
