package io.quorate.cli.internal.lock;

import io.quorate.Lease;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a command for no longer than a lease is held.
 *
 * <p><b>Threads.</b> One; {@link #run} blocks.
 */
final class GuardedProcess {
    static final String TOKEN_VARIABLE = "QUORATE_LEASE_TOKEN";

    /** How often descendants are listed. An orphan without the mark can be found only if an earlier listing saw it. */
    private static final Duration WATCH = Duration.ofMillis(500);

    private static final Duration WATCH_WHILE_STOPPING = Duration.ofMillis(50);

    /** A process that waits for a dead disk outlives even KILL. */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    /** From the command's own end to TERM, so that a consumer of its output can finish. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    /** From TERM to KILL, for what a command leaves behind. */
    private static final Duration LEFTOVER_GRACE = Duration.ofSeconds(5);

    private final Lease lease;
    private final Duration grace;
    private final Consumer<String> say;

    /** Released when the command ends, the lease is lost, or a signal comes. */
    private final Semaphore news = new Semaphore(0);

    /** {@code grace} is the time from TERM to KILL when the lease is lost. */
    GuardedProcess(final Lease lease, final Duration grace, final Consumer<String> say) {
        this.lease = lease;
        this.grace = grace;
        this.say = say;
    }

    /** Returns the exit code of the program, once the command has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // it only wakes this thread
    int run(final Child child, final List<String> command) throws InterruptedException {
        if (!lease.isHeld()) {
            throw new CommandFailure(
                    ExitCode.LEASE_LOST, "the lease ran out before the command was started: raise --ttl");
        }
        final ProcessTree tree = child.start(command, lease.token(), news::release);
        lease.lost().thenRun(news::release);
        while (!child.isOver() && lease.isHeld()) {
            tree.refresh();
            awaitNews(WATCH);
        }
        // No message before KILL: a terminal or pipe may block.
        final long termNs = System.nanoTime() + LINGER.toNanos();
        awaitUnderLease(tree, () -> child.stop() == Child.Stop.NONE && System.nanoTime() - termNs < 0);
        tree.terminate();
        final List<Long> leftovers = tree.pids();
        final long killNs = System.nanoTime() + LEFTOVER_GRACE.toNanos();
        awaitUnderLease(tree, () -> switch (child.stop()) {
            case ASKED -> true;
            case FORCED -> false;
            case NONE, ABANDONED -> System.nanoTime() - killNs < 0;
        });
        if (!lease.isHeld()) {
            awaitEnd(tree, grace, () -> {});
        }
        if (!awaitEnd(tree, KILL_TIMEOUT, tree::kill)) {
            say.accept("the processes " + tree.pids() + " of the command cannot be killed, and "
                    + (lease.isHeld() ? "keep the lease until they end" : "keep running without the lease"));
            awaitUnderLease(tree, () -> true);
        }
        final boolean isLost = !lease.isHeld();
        if (isLost) {
            say.accept("the lease " + lease + " was lost, and the command "
                    + (tree.isAlive() ? "still runs: " : "was stopped: ")
                    + lease.lost().getNow("it could not be renewed within its TTL"));
        } else if (!leftovers.isEmpty()) {
            say.accept("stopped the processes " + leftovers
                    + " of the command, which would have run on without the lease");
        }
        return isLost ? ExitCode.LEASE_LOST : child.exitCode();
    }

    private void awaitUnderLease(final ProcessTree tree, final BooleanSupplier keepsWaiting)
            throws InterruptedException {
        while (lease.isHeld() && keepsWaiting.getAsBoolean() && tree.isAlive()) {
            awaitNews(WATCH_WHILE_STOPPING);
        }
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
