package io.quorate.redis.internal;

import io.netty.buffer.Unpooled;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A real Redis server on loopback, as a process that a test may pause, kill and start again. Where no Redis is installed, a test that starts one is
 * skipped.
 */
public final class TestRedis implements AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int TRIES = 5;
    private static final int MAX_REPLY_BYTES = 64 << 20;

    private final Path directory;
    private ServerProcess server;

    private TestRedis(final Path directory, final String... options) throws IOException, InterruptedException {
        this.directory = directory;
        this.server = RedisServers.start(directory, options);
    }

    /**
     * Starts a server that keeps its data in memory only.
     *
     * @param options more options of redis-server, for example {@code --appendonly}, {@code yes}
     * @return a server that answers
     */
    public static TestRedis start(final String... options) {
        Assumptions.assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        for (int i = 1; ; i++) {
            final Path directory = newDirectory();
            try {
                return new TestRedis(directory, options).ready();
            } catch (final IOException e) {
                // Another process may have taken the port.
                delete(directory);
                if (i == TRIES) {
                    throw new UncheckedIOException(e);
                }
            } catch (final InterruptedException e) {
                delete(directory);
                throw interrupted(e);
            }
        }
    }

    /** Does not leave the process behind if it does not answer. */
    private TestRedis ready() {
        boolean ok = false;
        try {
            awaitAnswer();
            ok = true;
            return this;
        } finally {
            if (!ok) {
                close();
            }
        }
    }

    /** Starts the server again, after {@link #kill}, on the same port and with the files that it left. */
    public void restart() {
        act(server::restart);
        awaitAnswer();
    }

    /**
     * Kills the server if it runs, and starts it on the same port with other files or options.
     *
     * @param folder its files, for example {@link #folder()}
     * @param options instead of those that it had
     */
    public void restartOn(final Path folder, final String... options) {
        kill();
        act(() -> server = RedisServers.start(port(), folder, options));
        awaitAnswer();
    }

    /** {@return the folder in which the server was first started; it is deleted with the server} */
    public Path folder() {
        return directory;
    }

    /** It takes connections before it has read its files. */
    private void awaitAnswer() {
        Poll.until("redis-server has read its files", () -> !run("PING").startsWith("LOADING"));
    }

    /** {@return the TCP port} */
    public int port() {
        return Integer.parseInt(address().substring(address().lastIndexOf(':') + 1));
    }

    /** {@return {@code host:port}} */
    public String address() {
        return server.addresses().get(0);
    }

    /**
     * Runs a command on a connection of its own.
     *
     * @param command the arguments
     * @return the reply as text, the elements of an array in lines; errors too
     */
    public String run(final String... command) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
            socket.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(PATIENCE_NS));
            final OutputStream out = socket.getOutputStream();
            out.write(RespWriter.encode(command.length, command));
            final RespReader reader = new RespReader(MAX_REPLY_BYTES);
            final byte[] received = new byte[8 << 10];
            RespReply reply = null;
            while (reply == null) {
                final int count = socket.getInputStream().read(received);
                if (count < 0) {
                    throw new IOException("the server closed the connection");
                }
                reader.append(Unpooled.wrappedBuffer(received, 0, count));
                reply = reader.next();
            }
            final List<String> lines = new ArrayList<>();
            for (int i = 0; i < reply.size(); i++) {
                lines.add(reply.text(i));
            }
            return String.join("\n", lines);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final RespException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Stops the process without ending it. */
    public void pause() {
        act(server::pause);
    }

    /** Ends a {@link #pause}. */
    public void resume() {
        act(server::resume);
    }

    /** Ends the process as kill -9 does, and waits for that. */
    public void kill() {
        act(server::kill);
    }

    @Override
    public void close() {
        server.close();
        delete(directory);
    }

    private interface Action {
        void run() throws IOException, InterruptedException;
    }

    private static void act(final Action action) {
        try {
            action.run();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IllegalStateException interrupted(final InterruptedException e) {
        Thread.currentThread().interrupt();
        return new IllegalStateException(e);
    }

    private static Path newDirectory() {
        try {
            return Files.createTempDirectory("test-redis");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(final Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
