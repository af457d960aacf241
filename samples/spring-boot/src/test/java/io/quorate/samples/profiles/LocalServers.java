package io.quorate.samples.profiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Three server processes on this machine, with their files in a folder. */
final class LocalServers implements AutoCloseable {

    private static final String QUORATE = Path.of("..", "..", "quorate").toAbsolutePath().toString();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path folder;
    private final List<Integer> ports = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    private LocalServers(final Path folder) throws IOException {
        this.folder = folder;
        while (ports.size() < 3) {
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                if (!ports.contains(free.getLocalPort())) {
                    ports.add(free.getLocalPort());
                }
            }
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    static LocalServers nodes(final Path folder) throws IOException {
        final LocalServers servers = new LocalServers(folder);
        // It may have to build the program.
        servers.awaitLine(servers.start(QUORATE, "--version"), "quorate ");
        servers.processes.clear();
        for (final int port : servers.ports) {
            servers.start(QUORATE, "node", "--listen", "127.0.0.1:" + port, "--peers", servers.addresses());
        }
        IntStream.range(0, 3).forEach(number -> servers.awaitLine(number, " votes: "));
        return servers;
    }

    static LocalServers redis(final Path folder) throws IOException {
        final LocalServers servers = new LocalServers(folder);
        for (final int port : servers.ports) {
            final String data = Files.createDirectory(folder.resolve("redis-" + port)).toString();
            final int number = servers.start("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--dir", data,
                    "--appendonly", "yes", "--appendfsync", "always");
            servers.awaitLine(number, "Ready to accept connections");
        }
        final int init = servers.start(QUORATE, "redis", "init", "--target", servers.addresses());
        if (servers.processes.get(init).onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join().exitValue() != 0) {
            throw new IllegalStateException(servers.log(init));
        }
        return servers;
    }

    String addresses() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    List<Long> processIds() {
        return processes.stream().map(Process::pid).toList();
    }

    void killOne() {
        processes.get(1).destroyForcibly();
    }

    private int start(final String... command) throws IOException {
        final int number = processes.size();
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(number + ".log").toFile())
                .start());
        return number;
    }

    private void awaitLine(final int number, final String text) {
        final Process process = processes.get(number);
        Awaitility.await().atMost(TIMEOUT).until(() -> !process.isAlive() || log(number).contains(text));
        if (!log(number).contains(text)) {
            throw new IllegalStateException(log(number));
        }
    }

    private String log(final int number) {
        try {
            return Files.readString(folder.resolve(number + ".log"));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().orTimeout(1, TimeUnit.MINUTES).join());
    }
}
