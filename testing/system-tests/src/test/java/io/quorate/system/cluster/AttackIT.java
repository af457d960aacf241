package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Program;
import io.quorate.node.NodeConfig;
import io.quorate.system.NodeTransport;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Ports;
import io.quorate.validation.KeyValuePolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Attacks on a node process with a small heap. It must stay within its memory, and serve other clients all the time.
 * One attack in each protocol runs at once, unless {@code quorate.attack.seconds} asks for the times of each.
 */
@Tag("slow")
@Timeout(300)
@Tag("full")
class AttackIT {

    private static final String HOST = "127.0.0.1";
    private static final long MAX_MEMORY_KB = 512 << 10;

    /** Without it, times are not printed. They mean something from ten seconds on, which is how long an address is blocked. */
    private static final int CALM_S = Integer.getInteger("quorate.attack.seconds", 0);

    /** A regular expression for the names of the attacks to run. */
    private static final String ONLY = System.getProperty("quorate.attack.only", ".*");

    private static final long ATTACK_NS = TimeUnit.SECONDS.toNanos(Math.max(CALM_S, 3));
    private static final long PATIENCE_S = 200;
    private static final int KEYS = 100;

    @TempDir
    private Path temp;

    /** Both enums list their attacks in the same order, so those that take long run together. */
    static Stream<List<Attack>> attacks() {
        final List<List<Attack>> protocols = List.of(List.of(Http2Attack.values()), List.of(DirectAttack.values()));
        final Map<Integer, List<Attack>> rounds = new TreeMap<>();
        for (final List<Attack> attacks : protocols) {
            for (int i = 0; i < attacks.size(); i++) {
                if (attacks.get(i).toString().matches(ONLY)) {
                    rounds.computeIfAbsent(CALM_S > 0 ? rounds.size() : i, round -> new ArrayList<>())
                            .add(attacks.get(i));
                }
            }
        }
        return rounds.values().stream();
    }

    @ParameterizedTest
    @MethodSource("attacks")
    void shouldServeOthersWhenANodeIsAttacked(final List<Attack> attacks) throws Exception {
        final int port = Ports.take();
        final Map<String, String> small = Map.of("JAVA_TOOL_OPTIONS", "-Xmx128m");
        final ExecutorService threads = Executors.newCachedThreadPool();
        final List<QuorateClient> others = new ArrayList<>();
        try (Program node = Program.start(temp, small, "node", "--listen=" + HOST + ":" + port)) {
            node.awaitOut("listening on ");
            for (final Attack attack : attacks) {
                others.add(connect(attack.transport(), port));
            }
            final List<Future<String>> outcomes = new ArrayList<>();
            for (int i = 0; i < attacks.size(); i++) {
                final Attack attack = attacks.get(i);
                final QuorateClient other = others.get(i);
                outcomes.add(threads.submit(() -> endure(attack, port, other)));
            }
            for (final Future<String> outcome : outcomes) {
                System.out.println(outcome.get(PATIENCE_S, TimeUnit.SECONDS));
            }

            final long memoryKb = node.peakMemoryKb();
            System.out.println("  at most " + (memoryKb >> 10) + " MiB");
            assertTrue(memoryKb < MAX_MEMORY_KB, memoryKb + " KB");
            assertFalse(node.hasSaid("OutOfMemoryError|OutOfDirectMemoryError"), "the node ran out of memory");
        } finally {
            threads.shutdownNow();
            others.forEach(QuorateClient::close);
        }
    }

    /** Connects another client, and writes what attacks and loads read. */
    private static QuorateClient connect(final NodeTransport transport, final int port) {
        final QuorateClient client = transport
                .client(HOST + ":" + port)
                .readQuorum(1)
                .writeQuorum(1)
                .requestTimeout(Duration.ofSeconds(20))
                .policy(KeyValuePolicy.binary(NodeConfig.DEFAULT_MAX_KEY_BYTES, NodeConfig.DEFAULT_MAX_VALUE_BYTES))
                .connect();
        client.put(Attack.LARGE_KEY, "x".repeat(Attack.LARGE));
        client.put(Attack.MEDIUM_KEY, "x".repeat(Attack.MEDIUM));
        NumberedKeys.put(client, KEYS);
        return client;
    }

    /** Fails if an operation of the other client does. */
    private static String endure(final Attack attack, final int port, final QuorateClient other)
            throws IOException, InterruptedException {
        // Cold JVMs would make the attack look harmless.
        for (int i = 0; i < 2_000 * CALM_S; i++) {
            other.get(NumberedKeys.key(0));
        }
        try (SteadyLoad load = new SteadyLoad(other, KEYS)) {
            load.measure(CALM_S / 2);
            final String before = load.measure(CALM_S / 2);
            final String outcome = attack.run(port, System.nanoTime() + ATTACK_NS);
            final String times = "; before " + before + "; meanwhile " + load.sinceLast();
            return attack.transport() + " " + attack + ": " + outcome + (CALM_S > 0 ? times : "");
        }
    }
}
