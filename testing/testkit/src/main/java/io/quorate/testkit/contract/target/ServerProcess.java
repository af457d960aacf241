package io.quorate.testkit.contract.target;

import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A server in a process of its own, on a port of the loopback interface. It serves once its port takes connections.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> {@link IOException} with what the server wrote last, if it does not start within three minutes. Freezing needs the
 * {@code kill} command of POSIX.
 */
public final class ServerProcess implements TargetServer {

    private static final long START_NS = TimeUnit.SECONDS.toNanos(180);
    private static final long POLL_MS = 20;
    private static final int DIAL_MS = 1_000;
    private static final long STOP_S = 10;
    private static final int MAX_LOG_CHARS = 4_000;

    private final int port;
    private final List<String> command;
    private final Path log;
    private Process process;

    private ServerProcess(final int port, final List<String> command, final Path log) throws IOException {
        this.port = port;
        this.command = List.copyOf(command);
        this.log = log;
        this.process = launch();
    }

    /**
     * Starts a server, and waits until it serves.
     *
     * @param port where it will listen, see {@link #freePort}
     * @param command program and arguments, which name the port
     * @param log file for its output, overwritten at each start
     * @return the server
     * @throws IOException if it does not serve
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerProcess start(final int port, final List<String> command, final Path log)
            throws IOException, InterruptedException {
        final ServerProcess server = new ServerProcess(port, command, log);
        boolean ok = false;
        try {
            server.awaitPort();
            ok = true;
            return server;
        } finally {
            if (!ok) {
                server.close();
            }
        }
    }

    /**
     * Finds a port of the loopback interface that is free now. Tests that run at the same time get different ones.
     *
     * @return the port
     * @throws IOException if there is none
     */
    public static int freePort() throws IOException {
        try {
            return Ports.take();
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Process launch() throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private void awaitPort() throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        while (!isListening()) {
            if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                throw new IOException("the server ended with exit code " + process.exitValue() + ": " + said());
            }
            if (System.nanoTime() - startNs > START_NS) {
                throw new IOException("the server does not listen on port " + port + ": " + said());
            }
        }
    }

    private boolean isListening() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), DIAL_MS);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private String said() throws IOException {
        final String all = Files.readString(log);
        return all.substring(Math.max(0, all.length() - MAX_LOG_CHARS));
    }

    @Override
    public List<String> addresses() {
        return List.of("127.0.0.1:" + port);
    }

    /** {@return the id of its process, which changes with a restart} */
    public long pid() {
        return process.pid();
    }

    @Override
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void restart() throws IOException, InterruptedException {
        process = launch();
        awaitPort();
    }

    @Override
    public void pause() throws IOException, InterruptedException {
        signal("STOP");
        // The signal has an effect only once one of the process's threads has been scheduled.
        final Path stat = Path.of("/proc", Long.toString(process.pid()), "stat");
        while (Files.exists(stat) && !isStopped(Files.readString(stat))) {
            process.waitFor(1, TimeUnit.MILLISECONDS);
        }
    }

    /** The state follows the program's name, which stands in parentheses and may have some of its own. */
    private static boolean isStopped(final String stat) {
        return stat.startsWith(") T", stat.lastIndexOf(')'));
    }

    @Override
    public void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(final String name) throws IOException, InterruptedException {
        final int exitCode = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .inheritIO()
                .start()
                .waitFor();
        if (exitCode != 0) {
            throw new IOException("kill -" + name + " ended with exit code " + exitCode);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor(STOP_S, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
