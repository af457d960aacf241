package io.quorate.cli.internal.node;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Signals;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the request to stop a node: a signal or, under a parent process, the end of standard input.
 *
 * <p>Under a parent, signals are ignored: Ctrl-C reaches every process of a terminal, and the parent still needs the
 * node to finish operations in flight.
 */
final class StopSignal {

    private static final Logger LOG = LoggerFactory.getLogger(StopSignal.class);
    private static final int NO_EXIT_CODE = -1;

    private final AtomicInteger exitCode = new AtomicInteger(NO_EXIT_CODE);
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private @Nullable Thread starting;

    StopSignal(final boolean withInput) {
        if (withInput) {
            Signals.handle(signal -> LOG.info("signal {} is left to the parent process", signal));
            final Thread reader = new Thread(this::readInput, "quorate-input");
            reader.setDaemon(true);
            reader.start();
        } else {
            Signals.handle(signal -> stop(signal.equals(Signals.INTERRUPT) ? ExitCode.INTERRUPTED : ExitCode.OK));
        }
    }

    /** Waits for the request, and returns the exit code for it. */
    int await() throws InterruptedException {
        stopRequested.await();
        return exitCode.get();
    }

    /**
     * Runs the start of a node, which may block for a long time; a stop request interrupts it.
     *
     * @throws InterruptedException if it was interrupted
     */
    <T> T start(final Start<T> start) throws InterruptedException {
        synchronized (this) {
            if (exitCode.get() != NO_EXIT_CODE) {
                throw new InterruptedException();
            }
            starting = Thread.currentThread();
        }
        try {
            return start.run();
        } finally {
            synchronized (this) {
                starting = null;
                if (isAsked()) {
                    // The start is over, so clear the interrupt: it must not disturb the shutdown.
                    Thread.interrupted();
                }
            }
        }
    }

    /** The start of a node. */
    interface Start<T> {
        T run() throws InterruptedException;
    }

    /** Whether the node was asked to stop. */
    boolean isAsked() {
        return exitCode.get() != NO_EXIT_CODE;
    }

    /** Asks the node to stop. The first exit code wins. */
    void stop(final int code) {
        exitCode.compareAndSet(NO_EXIT_CODE, code);
        stopRequested.countDown();
        synchronized (this) {
            if (starting != null) {
                starting.interrupt();
            }
        }
    }

    private void readInput() {
        final byte[] ignored = new byte[64];
        try {
            while (System.in.read(ignored) >= 0) {
                LOG.debug("standard input is not read, only its end counts");
            }
        } catch (final IOException e) {
            LOG.info("standard input broke", e);
        }
        stop(ExitCode.OK);
    }
}
