package io.quorate.cli.support.internal.program;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Turns Ctrl-C or a closed terminal into an orderly stop: the first one stops the run, so that its results can be printed; the second one
 * exits at once.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Interruption {

    private final Consumer<String> say;
    private final Object lock = new Object();
    private final List<Runnable> actions = new ArrayList<>();
    private final CountDownLatch heard = new CountDownLatch(1);
    private volatile boolean requested;

    private Interruption(final Consumer<String> say) {
        this.say = say;
    }

    /** Starts to listen. The consumer gets a message at once, since stopping may take a while. */
    public static Interruption listen(final Consumer<String> say) {
        final Interruption interruption = new Interruption(say);
        Signals.handle(interruption::onSignal);
        return interruption;
    }

    /** {@return whether an interruption was requested} */
    public boolean isRequested() {
        return requested;
    }

    /** Waits for an interruption, at most {@code ns}; returns whether it came. */
    public boolean await(final long ns) throws InterruptedException {
        return heard.await(ns, TimeUnit.NANOSECONDS);
    }

    /** Runs an action on interruption; at once if it has already come. */
    public void onRequest(final Runnable action) {
        synchronized (lock) {
            if (!requested) {
                actions.add(action);
                return;
            }
        }
        action.run();
    }

    /**
     * Opens something.
     *
     * @param <T> what it opens
     */
    @FunctionalInterface
    public interface Opening<T> {

        /** Opens it; may throw any exception when the thread is interrupted. */
        T open() throws InterruptedException;
    }

    /**
     * Opens something that may take a while. An interruption interrupts the calling thread.
     *
     * @param early message of the failure in that case
     */
    public <T> T whileOpening(final Opening<T> opening, final String early) throws InterruptedException {
        final Thread opener = Thread.currentThread();
        final AtomicBoolean isOpening = new AtomicBoolean(true);
        onRequest(() -> {
            synchronized (isOpening) {
                if (isOpening.get()) {
                    opener.interrupt();
                }
            }
        });
        try {
            return opening.open();
        } catch (final InterruptedException | RuntimeException e) {
            if (requested) {
                throw new CommandFailure(ExitCode.INTERRUPTED, early, e);
            }
            throw e;
        } finally {
            synchronized (isOpening) {
                isOpening.set(false);
                if (requested) {
                    // Clear the interrupt flag: it was set only to abort the opening.
                    Thread.interrupted();
                }
            }
        }
    }

    /** Asks for an orderly stop. Unlike a second signal, a second call does nothing. */
    public void request() {
        onSignal(Signals.HANG_UP);
    }

    /** Handles a signal. */
    void onSignal(final String signal) {
        final List<Runnable> due;
        synchronized (lock) {
            if (requested) {
                if (signal.equals(Signals.HANG_UP)) {
                    // Not a second request: both kernel and shell may send SIGHUP when a terminal closes.
                    return;
                }
                // Hooks stop the nodes. This thread belongs to the JVM and must not wait for them.
                new Thread(() -> System.exit(ExitCode.INTERRUPTED), "quorate-exit").start();
                return;
            }
            requested = true;
            heard.countDown();
            due = List.copyOf(actions);
        }
        say.accept("interrupted: stopping; interrupt again to exit at once");
        due.forEach(Runnable::run);
    }
}
