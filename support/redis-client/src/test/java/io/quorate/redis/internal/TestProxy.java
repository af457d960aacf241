package io.quorate.redis.internal;

import io.quorate.testkit.internal.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** A proxy on loopback that serves GET and SET, and treats every other command as a test says. Arguments must have no line breaks. */
public final class TestProxy implements AutoCloseable {
    /** At the end of a reply, or alone: the proxy then closes the connection. */
    public static final String HANG_UP = "<hang up>";

    private final ServerSocket socket = new ServerSocket(Ports.take(), 50, InetAddress.getLoopbackAddress());
    private final UnaryOperator<String> others;

    /**
     * Starts it.
     *
     * @param others the reply as it goes over the wire, by the name of a command
     */
    public TestProxy(final UnaryOperator<String> others) throws IOException {
        this.others = others;
        inBackground(this::accept);
    }

    /**
     * {@return a text as a reply}
     *
     * @param text ASCII
     */
    public static String bulk(final String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    /** {@return {@code host:port}} */
    public String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private static void inBackground(final Runnable task) {
        final Thread thread = new Thread(task, "test-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                final Socket client = socket.accept();
                inBackground(() -> serve(client));
            }
        } catch (final IOException e) {
            // The test is over.
        }
    }

    private void serve(final Socket client) {
        try (client) {
            final BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1));
            final OutputStream out = client.getOutputStream();
            for (String header = in.readLine(); header != null; header = in.readLine()) {
                // Each argument is a line with its length and one with its text.
                in.readLine();
                final String reply = reply(in.readLine());
                for (int i = 2 * (Integer.parseInt(header.substring(1)) - 1); i > 0; i--) {
                    in.readLine();
                }
                out.write(reply.replace(HANG_UP, "").getBytes(StandardCharsets.ISO_8859_1));
                if (reply.endsWith(HANG_UP)) {
                    return;
                }
            }
        } catch (final IOException e) {
            // The client has left.
        }
    }

    private String reply(final String command) {
        return switch (command) {
            case "GET" -> "$-1\r\n";
            case "SET" -> "+OK\r\n";
            default -> others.apply(command);
        };
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
