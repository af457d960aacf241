package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.net.FreePorts;
import io.quorate.load.cli.Cli;
import io.quorate.load.cli.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.condition.OS;

/** Three linearizable node processes, each from the jar of any release. */
final class MixedCluster implements AutoCloseable {

    static final int COUNT = 3;

    private final Path folder;
    private final List<String> names;
    private final Map<Integer, Program> nodes = new TreeMap<>();

    MixedCluster(final Path folder) throws IOException {
        this.folder = folder;
        // On the usual address, any connection of the machine could take the port of a node while it restarts.
        final String host = OS.LINUX.isCurrentOs()
                ? "127.0.2." + (1 + ProcessHandle.current().pid() % 250)
                : "127.0.0.1";
        this.names = FreePorts.find(host, COUNT).stream()
                .map(port -> host + ':' + port)
                .toList();
    }

    String target() {
        return String.join(",", names);
    }

    Program start(final int number, final Path jar, final String... options) throws IOException {
        final List<String> args =
                new ArrayList<>(List.of("node", "--linearizable-puts", "--listen=" + names.get(number)));
        args.addAll(List.of(options));
        final Program node = Program.startOther(jar, folder, args.toArray(String[]::new));
        nodes.put(number, node);
        return node;
    }

    Program node(final int number) {
        return Objects.requireNonNull(nodes.get(number));
    }

    void stop(final int number) throws IOException, InterruptedException {
        node(number).signal("TERM");
        node(number).end();
    }

    /** Runs a command that must succeed, and gives its output. */
    String succeed(final Path jar, final String line) throws IOException, InterruptedException {
        try (Program command = Program.startOther(jar, folder, line.split(" ", -1))) {
            final Cli.Result result = command.end();
            assertEquals(0, result.exitCode(), () -> line + " of " + jar + ": " + result);
            return result.out();
        }
    }

    @Override
    public void close() {
        assertAll(nodes.values().stream().map(node -> node::kill));
    }
}
