package io.quorate.transport.direct.internal.dial;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/** Lets a dial wait for its socket, until the dial's deadline. Ends when the thread is interrupted. */
final class SocketWait implements AutoCloseable {

    private final SocketChannel channel;
    private final long deadlineNs;
    private final Selector selector;

    SocketWait(final SocketChannel channel, final long deadlineNs) throws IOException {
        this.channel = channel;
        this.deadlineNs = deadlineNs;
        this.selector = Selector.open();
    }

    /** Waits until an operation of {@link SelectionKey} may be possible. */
    void until(final int operation) throws IOException {
        final long leftNs = deadlineNs - System.nanoTime();
        if (leftNs <= 0) {
            throw new SocketTimeoutException();
        }
        channel.register(selector, operation);
        selector.selectedKeys().clear();
        selector.select(TimeUnit.NANOSECONDS.toMillis(leftNs) + 1);
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
    }
}
