package io.quorate.springtests;

import io.quorate.QuorateClient;
import io.quorate.server.NodeServer;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** Three memory nodes, each in a process. */
final class Nodes implements AutoCloseable {
    static final int MEMORY_BYTES = 16 << 20;

    final List<ServerProcess> processes = new ArrayList<>();
    final String peers;

    /** Takes the node's address and its peers. */
    public static void main(final String[] arguments) throws Exception {
        NodeServer.builder()
                .listen(arguments[0])
                .peers(List.of(arguments[1].split(",", -1)))
                .maxMemoryBytes(MEMORY_BYTES)
                .warmup(Duration.ZERO)
                .start();
        // Ends with the test's JVM, if that dies.
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    Nodes(final Path folder) throws IOException, InterruptedException {
        final List<Integer> ports = Ports.take(3);
        peers = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (final int port : ports) {
            processes.add(launch(Nodes.class, port, folder, "127.0.0.1:" + port, peers));
        }
        try (QuorateClient client = QuorateClient.connect(url() + "?dial-timeout=60s&write-quorum=3&read-quorum=3")) {
            Awaitility.await()
                    .ignoreExceptions()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> client.get("all vote"));
        }
    }

    static ServerProcess launch(final Class<?> main, final int port, final Path folder, final String... arguments)
            throws IOException, InterruptedException {
        final List<String> command = Jvm.command(List.of("-XX:+UseSerialGC"), main, arguments);
        return ServerProcess.start(port, command, folder.resolve(port + ".log"));
    }

    String url() {
        return "quorate://" + peers;
    }

    @Override
    public void close() {
        processes.forEach(ServerProcess::close);
    }
}
