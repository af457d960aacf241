package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.SeededRandom;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Three nodes that keep their data, and are killed: one or all at once, and also while they start. */
final class Crashes implements AutoCloseable {
    private static final long LONGEST_START_MS = 800;
    private static final double IN_RECOVERY = 0.3;

    private final Path temp;
    private final @Nullable PowerLoss power;
    private final SeededRandom random;
    private final double allAtOnce;
    private final NodeProcesses nodes;
    private final List<Long> startsMs = new ArrayList<>();
    private int killedTogether;
    private int killedAlone;
    private int killedInRecovery;

    /** With a power loss, a kill also takes back what was not synced. */
    Crashes(
            final Path temp,
            final @Nullable PowerLoss power,
            final String sync,
            final SeededRandom random,
            final double allAtOnce)
            throws Exception {
        this.temp = temp;
        this.power = power;
        this.random = random;
        this.allAtOnce = allAtOnce;
        final Map<String, String> environment = new HashMap<>(power == null ? Map.of() : power.environment());
        environment.putAll(OptimizedNodes.ENVIRONMENT);
        environment.put("JDK_JAVA_OPTIONS", "-XX:+UseSerialGC");
        final String data = temp.resolve("data-").toString() + NodeProcesses.NUMBER;
        this.nodes = NodeProcesses.start(
                temp, environment, "--linearizable-puts", "--data", data, "--sync", sync, "--allow-data-loss");
    }

    String target() {
        return nodes.target();
    }

    int count() {
        return killedTogether + killedAlone + killedInRecovery;
    }

    /** Kills one node or all of them, perhaps again while they start, and waits until all serve. */
    void crash() throws Exception {
        final boolean all = random.chance(allAtOnce);
        final List<Integer> victims = all ? List.of(0, 1, 2) : List.of(random.below(NodeProcesses.COUNT));
        killedTogether += all ? 1 : 0;
        killedAlone += all ? 0 : 1;
        kill(victims);
        while (random.chance(IN_RECOVERY)) {
            for (final int node : victims) {
                nodes.launch(node);
            }
            TimeUnit.MILLISECONDS.sleep(random.between(0, LONGEST_START_MS));
            killedInRecovery++;
            kill(victims);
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
    private void kill(final List<Integer> victims) throws Exception {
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

    String summary() {
        Collections.sort(startsMs);
        return String.format(
                Locale.ROOT,
                "all killed %d times, one %d times, in recovery %d times; until all serve again: p50 %d ms, max %d ms%s",
                killedTogether,
                killedAlone,
                killedInRecovery,
                startsMs.get((startsMs.size() - 1) / 2),
                startsMs.get(startsMs.size() - 1),
                power == null ? "" : "; not synced at a power loss: " + power.lostBytes() + " bytes");
    }

    @Override
    public void close() {
        nodes.close();
    }
}
