package io.quorate.load.internal.meet;

import io.quorate.ring.internal.HostPort;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Any generator but the first. */
final class MeetingGuest implements Meeting {
    private static final int DIAL_MS = 2_000;
    private static final long PAUSE_MS = 200;

    private final HostPort host;
    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final long seed;

    private MeetingGuest(final HostPort host, final Socket socket, final Handshake handshake, final int timeoutMs)
            throws IOException {
        this.host = host;
        this.socket = socket;
        socket.setSoTimeout(timeoutMs);
        socket.setKeepAlive(true);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        handshake.write(out);
        seed = answer().readLong();
    }

    /** Dials until the host is there: generators start in any order. */
    static MeetingGuest join(final HostPort host, final Handshake handshake, final Duration timeout)
            throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        while (true) {
            final Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(host.host(), host.port()), DIAL_MS);
            } catch (final IOException e) {
                socket.close();
                if (System.nanoTime() - startNs > timeout.toNanos()) {
                    throw new IOException("shard 1 does not listen at " + host + ": " + e.getMessage(), e);
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                continue;
            }
            try {
                return new MeetingGuest(host, socket, handshake, (int) Math.min(Integer.MAX_VALUE, timeout.toMillis()));
            } catch (final IOException e) {
                socket.close();
                throw new IOException("shard 1 at " + host + " refused this shard: " + e.getMessage(), e);
            }
        }
    }

    /** The host says first whether it objects, and why. */
    private DataInputStream answer() throws IOException {
        final String objection = in.readUTF();
        if (!objection.isEmpty()) {
            throw new IOException(objection);
        }
        return in;
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public Instant ready(final String runId) throws IOException {
        try {
            out.writeUTF(runId);
            out.flush();
            return Instant.ofEpochMilli(answer().readLong());
        } catch (final IOException e) {
            throw new IOException("shard 1 at " + host + " sent no start time: " + e.getMessage(), e);
        }
    }

    @Override
    public List<Path> gather(final Path own, final Path collected) throws IOException {
        try {
            FolderStream.write(own, out);
            out.flush();
            socket.shutdownOutput();
            answer();
            return List.of();
        } catch (final IOException e) {
            throw new IOException(
                    "shard 1 at " + host + " did not take the results: " + e.getMessage() + "; they are in " + own
                            + ", merge them by hand",
                    e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (final IOException e) {
            // It is of no use any more, closed or not.
            return;
        }
    }
}
