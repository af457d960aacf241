package io.quorate.load.cli.node;

import io.quorate.load.cli.program.ExitCode;
import io.quorate.load.cli.program.Signals;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the request to stop a node: a signal or, under a parent process, the end of standard input.
 *
 * <p>Under a parent, signals are ignored: Ctrl-C reaches every process of a terminal, and the parent still needs the node to finish
 * operations in flight.
 */
final class StopSignal {

    private static final Logger LOG = LoggerFactory.getLogger(StopSignal.class);
    private static final int NOT_YET = -1;

    private final AtomicInteger exitCode = new AtomicInteger(NOT_YET);
    private final CountDownLatch asked = new CountDownLatch(1);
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
        asked.await();
        return exitCode.get();
    }

    /**
     * Runs the start of a node, which may wait for long; a request to stop interrupts it.
     *
     * @throws InterruptedException if it was interrupted
     */
    <T> T start(final Start<T> start) throws InterruptedException {
        synchronized (this) {
            if (exitCode.get() != NOT_YET) {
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
                    // It has done its work, and must not interrupt the wait for the end.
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
        return exitCode.get() != NOT_YET;
    }

    /** Makes the node stop. The first exit code counts. */
    void stop(final int code) {
        exitCode.compareAndSet(NOT_YET, code);
        asked.countDown();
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
