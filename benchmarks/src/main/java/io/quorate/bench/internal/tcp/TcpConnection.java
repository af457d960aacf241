package io.quorate.bench.internal.tcp;

import java.io.IOException;
import java.nio.channels.SelectionKey;

/** One client's connection to one node; belongs to the thread of a {@link TcpServer}. */
abstract class TcpConnection {

    private final FramedSocket socket;

    TcpConnection(final FramedSocket socket) {
        this.socket = socket;
    }

    /** Takes the next whole request, or more, and appends the answers; false when none is left. */
    abstract boolean answerNext() throws IOException;

    /** Whether the client asks for answers again and again instead of sleeping, so that the node should do the same. */
    boolean isPolling() {
        return false;
    }

    /** Answers available requests; returns false at the end of the stream. */
    final boolean ready() throws IOException {
        if (socket.key().isWritable()) {
            socket.flush();
        }
        if (socket.key().isReadable() && !socket.fill()) {
            return false;
        }
        answerAll();
        flush();
        return true;
    }

    /** At once, so that the client works while this thread turns to its next connection. */
    private void flush() throws IOException {
        while (socket.waitingBytes() > 0) {
            final boolean wasHigh = isHigh();
            socket.flush();
            if (!wasHigh || isHigh()) {
                break;
            }
            // Requests that were left alone while too much waited, and that no event tells of.
            answerAll();
        }
        if (isHigh()) {
            socket.interest(SelectionKey.OP_WRITE);
        } else if (socket.waitingBytes() > 0) {
            socket.interest(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        } else {
            socket.interest(SelectionKey.OP_READ);
        }
    }

    final void close() throws IOException {
        socket.close();
    }

    private void answerAll() throws IOException {
        while (!isHigh() && answerNext()) {
            // Until nothing whole is left, or too much waits to be sent.
        }
    }

    private boolean isHigh() {
        return socket.waitingBytes() > FramedSocket.HIGH_WATER_BYTES;
    }
}
