package io.quorate.bench.internal.tcp;

import java.nio.channels.Selector;

/** The one thread of a {@link TcpLoop} or {@link TcpServer}, which runs until it is closed. */
final class LoopThread implements AutoCloseable {

    private static final long STOP_MS = 5_000;

    private final Selector selector;
    private final Thread thread;
    private volatile boolean closing;

    LoopThread(final String name, final Selector selector, final Runnable loop) {
        this.selector = selector;
        this.thread = new Thread(loop, name);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Whether the loop must end. */
    boolean isClosing() {
        return closing;
    }

    /** Ends the loop, and waits for it. */
    @Override
    public void close() {
        closing = true;
        selector.wakeup();
        try {
            thread.join(STOP_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            throw new IllegalStateException(thread.getName() + " did not stop within " + STOP_MS + " ms");
        }
    }
}
