package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.SeededRandom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Callbacks that throw, nodes that are killed and started again and, from a minute on, a heap that is full now and then: no operation is lost over either transport.
 * Runs for 10 s, and for
 * half an hour with {@code testing/long-suite soak}; {@code quorate.soak.seconds} and {@code quorate.soak.seed} say otherwise.
 */
@Tag("slow")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@Tag("full")
class CallbackSoakIT {

    private static final long SECONDS = Long.getLong("quorate.soak.seconds", 10);
    private static final long SEED = Long.getLong("quorate.soak.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final long SHORTEST_CALM_MS = 1_000;
    private static final long LONGEST_CALM_MS = 10_000;

    @TempDir
    private Path temp;

    @Test
    void shouldDecideEveryOperationWhateverCallbacksThrow() throws Exception {
        System.out.println("seed " + SEED + ", " + SECONDS + " s");
        final SeededRandom random = new SeededRandom(SEED).split("kills");
        try (NodeProcesses nodes = NodeProcesses.start(temp, "--stop-with-input");
                Program grpc = soak(nodes, NodeTransport.GRPC);
                Program direct = soak(nodes, NodeTransport.DIRECT)) {
            grpc.awaitOut("connected");
            direct.awaitOut("connected");
            Files.createFile(temp.resolve(CallbackSoak.START_FILE));
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
            while (endNs - System.nanoTime() > 0 && Program.isAlive(grpc.pid()) && Program.isAlive(direct.pid())) {
                TimeUnit.MILLISECONDS.sleep(random.between(SHORTEST_CALM_MS, Math.min(LONGEST_CALM_MS, 300 * SECONDS)));
                nodes.awaitVotes();
                // Sometimes all of them, so that every operation fails at once.
                final int first = random.below(NodeProcesses.COUNT);
                final int count = random.below(4) == 0 ? NodeProcesses.COUNT : 1;
                for (int i = 0; i < count; i++) {
                    nodes.kill((first + i) % NodeProcesses.COUNT);
                }
                for (int i = 0; i < count; i++) {
                    nodes.restart((first + i) % NodeProcesses.COUNT);
                }
            }
            assertAll(() -> assertPasses(NodeTransport.GRPC, grpc), () -> assertPasses(NodeTransport.DIRECT, direct));
        }
    }

    /** Each transport has a process of its own, so that a lost operation shows whose it is. */
    private Program soak(final NodeProcesses nodes, final NodeTransport transport) throws IOException {
        return Program.startClass(
                temp,
                SECONDS < CallbackSoak.SHORTEST_WITH_FULL_HEAP_S ? "-Xmx256m" : "-Xmx128m",
                CallbackSoak.class,
                nodes.target(),
                Long.toString(SECONDS),
                Long.toString(SEED),
                transport.name());
    }

    private static void assertPasses(final NodeTransport transport, final Program soak)
            throws IOException, InterruptedException {
        final Cli.Result result = soak.end();
        System.out.println(transport + ": " + result.out());
        assertEquals(0, result.exitCode(), transport + ": " + result.out() + result.err());
    }
}
