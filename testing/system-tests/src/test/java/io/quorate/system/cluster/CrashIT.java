package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.quorum.Consistency;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.check.History;
import io.quorate.testkit.check.LinearizabilityCheck;
import io.quorate.testkit.check.Operation.End;
import io.quorate.testkit.check.Operation.Kind;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills nodes that keep their data, one or all at once, at random instants under load and while they start, and checks that nothing acknowledged
 * is lost: every key is read at the end, and what clients saw must be linearizable. {@code testing/long-suite crashes} runs it for many cycles;
 * {@code quorate.crash.cycles} and {@code quorate.crash.seed} say how many, and which.
 */
@Tag("slow")
@Timeout(value = 120, unit = TimeUnit.MINUTES)
class CrashIT {
    private static final int CYCLES = Integer.getInteger("quorate.crash.cycles", 5);
    private static final long SEED = Long.getLong("quorate.crash.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final Logger OWN_LOG = Logger.getLogger("io.quorate");
    private static final int CALLERS = 6;
    private static final int FEWEST_SUCCESSES = 20;
    private static final int MOST_SUCCESSES = 300;
    private static final long LONGEST_START_MS = 800;
    private static final double IN_RECOVERY = 0.3;
    private static final String JVM_OPTIONS = "JDK_JAVA_OPTIONS";
    private static final Duration PATIENT = Duration.ofSeconds(60);

    private final History history = new History();
    private final SeededRandom random = new SeededRandom(SEED).split("crashes");
    private final List<Long> startsMs = new ArrayList<>();
    private double allAtOnce = 0.2;
    private int killedTogether;
    private int killedAlone;
    private int killedInRecovery;

    @TempDir
    private Path temp;

    @Test
    @Tag("full")
    void shouldLoseNothingWhenProcessesAreKilled() throws Exception {
        assertEquals(0, violations(null, "always", CYCLES), () -> "seed " + SEED);
    }

    @Test
    void shouldLoseNothingWhenThePowerFails() throws Exception {
        assertEquals(0, violations(new PowerLoss(temp), "always", CYCLES), () -> "seed " + SEED);
    }

    /** Otherwise the other tests would say nothing. */
    @Test
    @Tag("full")
    void shouldNoticeLossesWhenNothingIsSynced() throws Exception {
        allAtOnce = 1;
        assertTrue(violations(new PowerLoss(temp), "none", 2) > 0, () -> "seed " + SEED);
    }

    private int violations(final @Nullable PowerLoss power, final String sync, final int cycles) throws Exception {
        OWN_LOG.setLevel(Level.OFF);
        final Map<String, String> environment = new HashMap<>(power == null ? Map.of() : power.environment());
        environment.putAll(OptimizedNodes.ENVIRONMENT);
        environment.put(JVM_OPTIONS, "-XX:+UseSerialGC");
        final String data = temp.resolve("data-").toString() + NodeProcesses.NUMBER;
        try (NodeProcesses nodes = NodeProcesses.start(
                        temp, environment, "--linearizable-puts", "--data", data, "--sync", sync, "--allow-data-loss");
                QuorateClient client = NodeProcesses.client(nodes.target())
                        .consistency(Consistency.LINEARIZABLE)
                        .connect()) {
            final List<RecordingClient> callers = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                callers.add(new RecordingClient(client, i, history, SEED));
            }
            try (Callers working = new Callers(callers)) {
                for (int cycle = 0; cycle < cycles && working.end().getCount() > 0; cycle++) {
                    awaitSuccesses(callers, random.between(FEWEST_SUCCESSES, MOST_SUCCESSES));
                    crash(nodes, power);
                }
            }
            readAll(callers.get(0));
            assertTrue(
                    history.operations().size() > 50 * cycles,
                    () -> "too few operations: " + history.operations().size());
            return judge(power);
        } finally {
            OWN_LOG.setLevel(null);
        }
    }

    /** So that there is something to lose. */
    private static void awaitSuccesses(final List<RecordingClient> callers, final long more)
            throws InterruptedException {
        final long wanted = successesOf(callers) + more;
        assertTrue(
                Poll.withinSeconds(PATIENT.toSeconds(), () -> successesOf(callers) >= wanted),
                "the cluster does not work");
    }

    private static long successesOf(final List<RecordingClient> callers) {
        return callers.stream().mapToLong(RecordingClient::successes).sum();
    }

    /** Kills one node or all of them, perhaps again while they start, and waits until all serve. */
    private void crash(final NodeProcesses nodes, final @Nullable PowerLoss power) throws Exception {
        final boolean all = random.chance(allAtOnce);
        final List<Integer> victims = all ? List.of(0, 1, 2) : List.of(random.below(NodeProcesses.COUNT));
        killedTogether += all ? 1 : 0;
        killedAlone += all ? 0 : 1;
        kill(nodes, victims, power);
        while (random.chance(IN_RECOVERY)) {
            for (final int node : victims) {
                nodes.launch(node);
            }
            TimeUnit.MILLISECONDS.sleep(random.between(0, LONGEST_START_MS));
            killedInRecovery++;
            kill(nodes, victims, power);
        }
        final long fromNs = System.nanoTime();
        for (final int node : victims) {
            nodes.launch(node);
        }
        for (final int node : victims) {
            nodes.node(node).awaitOut("listening on ");
        }
        startsMs.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
    }

    /** With one command, so that it comes for all at once. */
    private void kill(final NodeProcesses nodes, final List<Integer> victims, final @Nullable PowerLoss power)
            throws Exception {
        final List<String> command = new ArrayList<>(List.of("kill", "-KILL"));
        victims.forEach(node -> command.add(Long.toString(nodes.node(node).pid())));
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor());
        for (final int node : victims) {
            nodes.kill(node);
        }
        if (power != null) {
            for (final int node : victims) {
                power.strike(temp.resolve("data-" + node), random);
            }
        }
    }

    /** Also keys that nobody has read since they were written. */
    private void readAll(final RecordingClient caller) throws InterruptedException {
        for (final String key : history.byKey().keySet()) {
            assertTrue(
                    Poll.withinSeconds(PATIENT.toSeconds(), () -> caller.call(Kind.GET, key) == End.OK),
                    () -> key + " cannot be read");
        }
    }

    private int judge(final @Nullable PowerLoss power) {
        final LinearizabilityCheck check = history.check();
        Collections.sort(startsMs);
        System.out.println(String.format(
                Locale.ROOT,
                "seed %d: all killed %d times, one %d times, in recovery %d times; %d keys, %d operations, %d violations; until all serve"
                        + " again: p50 %d ms, max %d ms%s",
                SEED,
                killedTogether,
                killedAlone,
                killedInRecovery,
                check.keys(),
                history.operations().size(),
                check.violations().size(),
                startsMs.get((startsMs.size() - 1) / 2),
                startsMs.get(startsMs.size() - 1),
                power == null ? "" : "; not synced at a power loss: " + power.lostBytes() + " bytes"));
        return check.violations().size();
    }
}
