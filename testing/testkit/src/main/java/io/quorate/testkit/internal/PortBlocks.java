package io.quorate.testkit.internal;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives out each port of a range once, also among processes.
 *
 * <p>The system may give an ephemeral port to another socket while its server starts or restarts. So a process reserves blocks of other ports. It owns a
 * block while it listens on the block's first port, which needs no clean-up after a crash.
 *
 * <p><b>Threads.</b> Any.
 */
final class PortBlocks implements AutoCloseable {

    private final List<ServerSocket> reservations = new ArrayList<>();
    private final int first;
    private final int end;
    private final int blockSize;
    private int next;

    PortBlocks(final int first, final int blockCount, final int blockSize) {
        this.first = first;
        this.end = first + blockCount * blockSize;
        this.blockSize = blockSize;
        this.next = first;
    }

    /** A free port of the range, or an ephemeral one once the range is used up. */
    synchronized int take() throws IOException {
        while (next < end) {
            final boolean beginsBlock = (next - first) % blockSize == 0;
            try {
                final ServerSocket socket = listen(next);
                if (!beginsBlock) {
                    socket.close();
                    return next++;
                }
                reservations.add(socket);
                next++;
            } catch (final BindException e) {
                next += beginsBlock ? blockSize : 1;
            }
        }
        try (ServerSocket socket = listen(0)) {
            return socket.getLocalPort();
        }
    }

    /** The first of so many consecutive free ports. */
    synchronized int takeRange(final int count) throws IOException {
        int start = take();
        int last = start;
        while (last - start + 1 < count) {
            if (next >= end) {
                throw new BindException("no " + count + " consecutive ports are free from " + first + " to " + end
                        + ": run fewer tests at a time");
            }
            final int port = take();
            start = port == last + 1 ? start : port;
            last = port;
        }
        return start;
    }

    private static ServerSocket listen(final int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    @Override
    public synchronized void close() throws IOException {
        for (final ServerSocket reservation : reservations) {
            reservation.close();
        }
    }
}
