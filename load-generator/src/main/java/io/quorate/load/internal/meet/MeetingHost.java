package io.quorate.load.internal.meet;

import io.quorate.ring.internal.HostPort;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The first generator, which the others come to. */
final class MeetingHost implements Meeting {
    private static final Logger LOG = LoggerFactory.getLogger(MeetingHost.class);
    private static final int HANDSHAKE_TIMEOUT_MS = 5_000;

    /** The delay before the start, long enough for every generator to learn the start time. */
    private static final Duration NOTICE = Duration.ofSeconds(3);

    private final ServerSocket server;
    private final long seed;
    private final int timeoutMs;
    private final Map<Integer, Guest> guests = new TreeMap<>();

    private MeetingHost(final ServerSocket server, final long seed, final int timeoutMs) {
        this.server = server;
        this.seed = seed;
        this.timeoutMs = timeoutMs;
    }

    static MeetingHost open(final HostPort address, final Handshake own, final long seed, final Duration timeout)
            throws IOException, InterruptedException {
        final InetSocketAddress place =
                OwnAddress.await(address, InetAddress::getAllByName, System.nanoTime() + timeout.toNanos());
        final ServerSocket server = new ServerSocket();
        final MeetingHost host = new MeetingHost(server, seed, (int) Math.min(Integer.MAX_VALUE, timeout.toMillis()));
        boolean ok = false;
        try {
            server.setReuseAddress(true);
            server.bind(place);
            host.admit(own);
            ok = true;
            return host;
        } catch (final BindException e) {
            throw new IOException(
                    "shard 1 cannot listen at " + address + " (" + e.getMessage()
                            + "): name a free port of its machine in --meet",
                    e);
        } catch (final SocketTimeoutException e) {
            throw new IOException(host.missing(own) + " did not connect to " + address + " in time", e);
        } finally {
            if (!ok) {
                host.close();
            }
        }
    }

    private void admit(final Handshake own) throws IOException {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (guests.size() < own.shards() - 1) {
            final long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
            if (leftMs <= 0) {
                throw new SocketTimeoutException();
            }
            server.setSoTimeout((int) leftMs);
            final Socket socket = server.accept();
            try {
                admit(own, socket);
            } catch (final IOException e) {
                LOG.warn("refused a connection from {}: {}", socket.getRemoteSocketAddress(), e.getMessage());
                socket.close();
            }
        }
    }

    private void admit(final Handshake own, final Socket socket) throws IOException {
        socket.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
        final Guest guest = new Guest(socket);
        final Handshake handshake = Handshake.read(guest.in);
        final String objection = guests.containsKey(handshake.shard())
                ? "shard " + handshake.shard() + " is here already"
                : own.objection(handshake);
        guest.out.writeUTF(objection);
        if (!objection.isEmpty()) {
            throw new IOException(objection);
        }
        guest.out.writeLong(seed);
        socket.setSoTimeout(timeoutMs);
        socket.setKeepAlive(true);
        guests.put(handshake.shard(), guest);
    }

    private String missing(final Handshake own) {
        final List<String> missing = new ArrayList<>();
        for (int shard = 2; shard <= own.shards(); shard++) {
            if (!guests.containsKey(shard)) {
                missing.add(shard + "/" + own.shards());
            }
        }
        return (missing.size() == 1 ? "shard " : "shards ") + String.join(", ", missing);
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public Instant ready(final String runId) throws IOException {
        for (final Map.Entry<Integer, Guest> guest : guests.entrySet()) {
            final String other;
            try {
                other = guest.getValue().in.readUTF();
            } catch (final IOException e) {
                throw new IOException("shard " + guest.getKey() + " left before the start: " + e.getMessage(), e);
            }
            if (!other.equals(runId)) {
                final String objection = "shard " + guest.getKey()
                        + " has other options than shard 1: start all shards with the same command line";
                guest.getValue().out.writeUTF(objection);
                throw new IOException(objection);
            }
        }
        final Instant start = Instant.ofEpochMilli(Instant.now().plus(NOTICE).toEpochMilli());
        for (final Guest guest : guests.values()) {
            guest.out.writeUTF("");
            guest.out.writeLong(start.toEpochMilli());
        }
        return start;
    }

    @Override
    public List<Path> gather(final Path own, final Path collected) {
        final List<Path> folders = new ArrayList<>(List.of(own));
        guests.forEach((shard, guest) -> {
            final Path folder = collected.resolve("shard-" + shard);
            try {
                FolderStream.read(guest.in, folder);
                // Read the ZIP's trailer. Closing a socket with unread data resets the connection, which could lose our
                // answer.
                guest.in.transferTo(OutputStream.nullOutputStream());
                guest.out.writeUTF("");
                folders.add(folder);
            } catch (final IOException e) {
                LOG.warn("shard {} sent no results: {}", shard, e.getMessage());
            }
        });
        return folders;
    }

    @Override
    public void close() {
        try {
            server.close();
            for (final Guest guest : List.copyOf(guests.values())) {
                guest.socket.close();
            }
        } catch (final IOException e) {
            LOG.debug("the meeting did not end well", e);
        }
    }

    /** A connection to another generator. */
    private static final class Guest {
        private final Socket socket;
        private final DataInputStream in;
        private final DataOutputStream out;

        Guest(final Socket socket) throws IOException {
            this.socket = socket;
            this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            this.out = new DataOutputStream(socket.getOutputStream());
        }
    }
}
