package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.quorum.Consistency;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.check.History;
import io.quorate.testkit.check.LinearizabilityCheck;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Operation.End;
import io.quorate.testkit.check.Operation.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restarts node after node under load, each as soon as {@code quorate ring --wait-healthy} says so, and checks that no operation fails and nothing
 * is lost. {@code quorate.rolling.rounds} says how many times each node is restarted.
 */
@Tag("idle")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class RollingRestartIT {
    private static final int ROUNDS = Integer.getInteger("quorate.rolling.rounds", 2);
    private static final long SEED = Long.getLong("quorate.rolling.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final Logger OWN_LOG = Logger.getLogger("io.quorate");
    private static final int CALLERS = 6;
    private static final int KEYS = 2_000;
    private static final Duration PATIENT = Duration.ofSeconds(60);

    private final History history = new History();

    @TempDir
    private Path temp;

    @Test
    void shouldLoseNothingWhenMemoryNodesAreRestartedInTurn() throws Exception {
        restartAll(false);
    }

    @Test
    void shouldLoseNothingWhenDisksAreWipedInTurn() throws Exception {
        restartAll(true, "--data", temp.resolve("data-").toString() + NodeProcesses.NUMBER);
    }

    @Test
    void shouldLoseNothingWhenNodesWithDataAreStoppedInTurn() throws Exception {
        restartAll(false, "--data", temp.resolve("data-").toString() + NodeProcesses.NUMBER);
    }

    private void restartAll(final boolean wipe, final String... options) throws Exception {
        OWN_LOG.setLevel(Level.OFF);
        final List<String> all = new ArrayList<>(List.of(options));
        all.add("--linearizable-puts");
        try (NodeProcesses nodes = NodeProcesses.start(temp, OptimizedNodes.ENVIRONMENT, all.toArray(String[]::new));
                QuorateClient client = NodeProcesses.client(nodes.target())
                        .consistency(Consistency.LINEARIZABLE)
                        .connect()) {
            awaitHealthy(nodes);
            for (int i = 0; i < KEYS; i++) {
                client.put("kept-" + i, "value-" + i);
            }
            final List<RecordingClient> callers = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                callers.add(new RecordingClient(client, i, history, SEED));
            }
            try (Callers working = new Callers(callers)) {
                for (int i = 0;
                        i < ROUNDS * NodeProcesses.COUNT && working.end().getCount() > 0;
                        i++) {
                    final int node = i % NodeProcesses.COUNT;
                    if (wipe) {
                        nodes.kill(node);
                        delete(temp.resolve("data-" + node));
                    } else {
                        nodes.node(node).signal("TERM");
                        assertEquals(ExitCode.OK, nodes.node(node).end().exitCode());
                    }
                    nodes.restart(node);
                    awaitHealthy(nodes);
                }
            }
            for (int i = 0; i < KEYS; i++) {
                assertEquals("value-" + i, client.get("kept-" + i).text(), "seed " + SEED);
            }
            judge();
        } finally {
            OWN_LOG.setLevel(null);
        }
    }

    private void awaitHealthy(final NodeProcesses nodes) throws Exception {
        final Cli.Result result = Program.run(
                temp,
                "ring",
                "--target",
                nodes.url(),
                "--consistency",
                "linearizable",
                "--wait-healthy",
                PATIENT.toSeconds() + "s");
        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
    }

    private static void delete(final Path folder) throws Exception {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void judge() {
        final List<Operation> operations = history.operations();
        final Map<String, Integer> outcomes = new TreeMap<>();
        operations.forEach(operation -> outcomes.merge(operation.kind() + " " + operation.end(), 1, Integer::sum));
        final LinearizabilityCheck check = history.check();
        System.out.println("seed " + SEED + ": " + ROUNDS * NodeProcesses.COUNT + " restarts, " + operations.size()
                + " operations: " + outcomes + ", " + check.violations().size() + " violations");
        assertEquals(List.of(), check.violations(), () -> "seed " + SEED);
        final List<Operation> failed = operations.stream()
                .filter(operation -> operation.end() == End.FAILED)
                .toList();
        assertEquals(List.of(), failed, () -> "seed " + SEED);
        assertTrue(outcomes.getOrDefault(Kind.PUT + " " + End.OK, 0) > 100, outcomes::toString);
    }
}
