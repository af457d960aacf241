package io.quorate.testkit.server.internal;

import io.quorate.testkit.contract.target.ServerProcess;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts Redis on the loopback interface. It keeps its data in memory, unless its options say otherwise.
 *
 * <p>The program is {@code redis-server}. The system property {@code quorate.redis.server} names another one, for example a {@code valkey-server}.
 *
 * <p><b>Threads.</b> Any.
 */
public final class RedisServers {

    /** What to say where {@link #isInstalled()} is false. */
    public static final String MISSING = "this machine has no Redis: install the package redis-server";

    private static final String PROGRAM = "redis-server";
    private static final @Nullable String OTHER = System.getProperty("quorate.redis.server");
    private static final int CALL_LIMIT_MS = 20_000;

    private RedisServers() {}

    /** {@return whether the program redis-server is on the path, or another one was named} */
    public static boolean isInstalled() {
        return OTHER != null || Installed.has(PROGRAM);
    }

    /**
     * Starts a server, and waits until it serves.
     *
     * @param folder for its data and output
     * @param options further arguments, for example {@code --appendonly}, {@code yes}
     * @return the server, to be closed by the caller
     * @throws IOException if it does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerProcess start(final Path folder, final String... options)
            throws IOException, InterruptedException {
        return start(ServerProcess.freePort(), folder, options);
    }

    /**
     * Starts a server on a given port, for example in the place of one that was closed, and waits until it serves.
     *
     * @param port its TCP port
     * @param folder for its data and output
     * @param options further arguments
     * @return the server, to be closed by the caller
     * @throws IOException if it does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerProcess start(final int port, final Path folder, final String... options)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                OTHER == null ? PROGRAM : OTHER,
                "--port",
                Integer.toString(port),
                "--bind",
                "127.0.0.1",
                "--dir",
                folder.toString(),
                "--dbfilename",
                port + ".rdb",
                "--save",
                ""));
        command.addAll(List.of(options));
        return ServerProcess.start(port, command, folder.resolve("redis-" + port + ".log"));
    }

    /**
     * Runs a command on a connection of its own.
     *
     * @param server the server
     * @param command the command with its arguments, separated by spaces
     * @return the reply, which must be one text or number
     * @throws IOException if the server does not answer or refuses the command
     */
    public static String call(final ServerProcess server, final String command) throws IOException {
        final String address = server.addresses().get(0);
        final int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(CALL_LIMIT_MS);
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
            final DataInputStream in = new DataInputStream(socket.getInputStream());
            final StringBuilder line = new StringBuilder();
            for (char next = (char) in.readUnsignedByte(); next != '\r'; next = (char) in.readUnsignedByte()) {
                line.append(next);
            }
            final String reply = line.substring(1);
            return switch (line.charAt(0)) {
                case '+', ':' -> reply;
                case '$' -> {
                    in.skipBytes(1);
                    yield new String(in.readNBytes(Integer.parseInt(reply)), StandardCharsets.UTF_8);
                }
                default -> throw new IOException(command + " failed: " + line);
            };
        }
    }
}
