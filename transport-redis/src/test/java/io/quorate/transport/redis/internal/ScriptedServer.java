package io.quorate.transport.redis.internal;

import io.quorate.testkit.internal.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Accepts clients as a good Redis server does, and answers their requests with one and the same error. */
final class ScriptedServer implements AutoCloseable {
    private static final StoreId STORE = new StoreId(1, 4, 5);
    private static final String INFO =
            "redis_version:7.0.0\r\nrole:master\r\naof_enabled:1\r\nmaxmemory:0\r\nrun_id:" + "a".repeat(40) + "\r\n";

    private final ServerSocket socket = new ServerSocket(Ports.take(), 5, InetAddress.getLoopbackAddress());
    private final String error;

    ScriptedServer(final String error) throws IOException {
        this.error = error;
        final Thread thread = new Thread(this::accept, "scripted-server");
        thread.setDaemon(true);
        thread.start();
    }

    String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                serve(client);
            } catch (final IOException e) {
                // The client has left, or the test is over.
            }
        }
    }

    private void serve(final Socket client) throws IOException {
        final BufferedReader in =
                new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1));
        final OutputStream out = client.getOutputStream();
        for (String header = in.readLine(); header != null; header = in.readLine()) {
            final List<String> command = new ArrayList<>();
            for (int i = Integer.parseInt(header.substring(1)); i > 0; i--) {
                final char[] argument = new char[Integer.parseInt(in.readLine().substring(1)) + 2];
                for (int read = 0; read < argument.length; ) {
                    read += in.read(argument, read, argument.length - read);
                }
                command.add(new String(argument, 0, argument.length - 2));
            }
            out.write(answer(command.get(0)).getBytes(StandardCharsets.ISO_8859_1));
            out.flush();
        }
    }

    private String answer(final String command) {
        return switch (command) {
            case "INFO" -> bulk(INFO);
            case "CONFIG" -> "*2\r\n" + bulk("appendfsync") + bulk("always");
            case "EVAL" -> "*6\r\n" + bulk(new String(STORE.bytes(), StandardCharsets.ISO_8859_1)) + bulk("").repeat(5);
            case "TIME" -> "*2\r\n" + bulk("1") + bulk("1");
            default -> "-" + error + "\r\n";
        };
    }

    private static String bulk(final String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
