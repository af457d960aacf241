package io.quorate.load.cli.lock;

import io.quorate.Lease;
import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.load.cli.program.Signals;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Runs a command for no longer than a lease is held.
 *
 * <p><b>Threads.</b> {@link #onSignal} on any; {@link #run} blocks.
 */
final class GuardedProcess {
    static final String TOKEN_VARIABLE = "QUORATE_LEASE_TOKEN";

    /** How often descendants are listed. One whose parent ends can be found only if it was seen before. */
    private static final Duration WATCH = Duration.ofMillis(500);

    private static final Duration WATCH_WHILE_STOPPING = Duration.ofMillis(50);

    /** A process that waits for a dead disk outlives even KILL. */
    private static final Duration KILL_PATIENCE = Duration.ofSeconds(5);

    /** Exit codes above this one are those of a signal. */
    private static final int KILLED_BY_SIGNAL = 128;

    private static final Duration SIGNAL_DELAY = Duration.ofMillis(200);

    private final Lease lease;
    private final Duration grace;
    private final Consumer<String> say;
    private final AtomicInteger signalCount = new AtomicInteger();
    private final CountDownLatch signalled = new CountDownLatch(1);

    /** Released when the command ends, the lease is lost, or a signal comes. */
    private final Semaphore news = new Semaphore(0);

    /** {@code grace} is the time from TERM to KILL when the lease is lost. */
    GuardedProcess(final Lease lease, final Duration grace, final Consumer<String> say) {
        this.lease = lease;
        this.grace = grace;
        this.say = say;
    }

    void onSignal(final String signal) {
        // Kernel and shell may both tell of the same end of a terminal.
        signalCount.updateAndGet(count -> signal.equals(Signals.HANG_UP) ? Math.max(count, 1) : count + 1);
        signalled.countDown();
        news.release();
    }

    /** Returns the exit code of the program, once the command has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // they only wake this thread
    int run(final List<String> command) throws InterruptedException {
        if (!lease.isHeld()) {
            throw new CommandFailure(
                    ExitCode.LEASE_LOST, "the lease ran out before the command was started: raise --ttl");
        }
        final Process process = start(command);
        process.onExit().thenRun(news::release);
        lease.lost().thenRun(news::release);
        final ProcessTree tree = new ProcessTree(process.toHandle());
        while (process.isAlive() && lease.isHeld() && signalCount.get() == 0) {
            tree.refresh();
            awaitNews(WATCH);
        }
        if (lease.isHeld() && signalCount.get() == 0 && !sharesSignal(process.exitValue())) {
            return process.exitValue();
        }
        return stop(tree);
    }

    /** A terminal signals the command too, which may end before this program hears of it, and leave descendants. */
    private boolean sharesSignal(final int exitCode) throws InterruptedException {
        return exitCode > KILLED_BY_SIGNAL && signalled.await(SIGNAL_DELAY.toNanos(), TimeUnit.NANOSECONDS);
    }

    private Process start(final List<String> command) {
        final ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put(TOKEN_VARIABLE, Long.toString(lease.token()));
        try {
            return builder.start();
        } catch (final IOException e) {
            final Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new CommandFailure(
                    ExitCode.CANNOT_START, "cannot start " + command.get(0) + ": " + cause.getMessage(), e);
        }
    }

    private int stop(final ProcessTree tree) throws InterruptedException {
        // Before any message: a terminal or pipe may block.
        tree.terminate();
        if (lease.isHeld()) {
            say.accept("interrupted: waiting for the command to end; interrupt again to kill it");
        }
        // As long as the lease is renewed, the command may take its time.
        while (lease.isHeld() && signalCount.get() < 2 && tree.isAlive()) {
            awaitNews(WATCH_WHILE_STOPPING);
        }
        final boolean isLost = !lease.isHeld();
        if (isLost) {
            awaitEnd(tree, grace, () -> {});
        }
        if (!awaitEnd(tree, KILL_PATIENCE, tree::kill)) {
            say.accept(
                    "the processes " + tree.pids() + " of the command cannot be killed, and go on without the lease");
        }
        if (isLost) {
            say.accept("the lease " + lease + " was lost, and the command was stopped: "
                    + lease.lost().getNow("it could not be renewed within its TTL"));
        }
        return isLost ? ExitCode.LEASE_LOST : ExitCode.INTERRUPTED;
    }

    /** Repeats an action until all processes have ended; false if they do not in time. */
    private boolean awaitEnd(final ProcessTree tree, final Duration limit, final Runnable action)
            throws InterruptedException {
        final long endNs = System.nanoTime() + limit.toNanos();
        while (tree.isAlive()) {
            final long leftNs = endNs - System.nanoTime();
            if (leftNs <= 0) {
                return false;
            }
            action.run();
            awaitNews(Duration.ofNanos(Math.min(leftNs, WATCH_WHILE_STOPPING.toNanos())));
        }
        return true;
    }

    private void awaitNews(final Duration limit) throws InterruptedException {
        if (news.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
            news.drainPermits();
        }
    }
}
