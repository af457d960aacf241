package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.node.DiskOptions;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Times a cluster beside one with a tenth of its keys, and prints the times per key. {@code testing/long-suite growth} runs it. */
@Tag("idle")
@Timeout(3_600)
class GrowthIT {
    private static final int KEYS = Integer.getInteger("quorate.growth.keys", 10_000_000);
    private static final int GETS = 500_000;

    /** A step that is quadratic would cost ten times as much per key. */
    private static final double MOST_COST_PER_KEY = 3;

    @TempDir
    private Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"memory", "disk"})
    void shouldCostLittleMorePerKeyWhenThereAreTenTimesAsMany(final String store) throws Throwable {
        final Map<String, Double> few = measure(store, KEYS / 10);
        final Map<String, Double> many = measure(store, KEYS);
        few.forEach((step, us) ->
                System.out.printf(Locale.ROOT, "| %s | %s | %.1f | %.1f |%n", store, step, us, many.get(step)));
        few.forEach((step, us) -> assertTrue(many.get(step) <= MOST_COST_PER_KEY * us, step));
    }

    /** Microseconds per key, by step. */
    private Map<String, Double> measure(final String store, final int keys) throws Throwable {
        final Map<String, Double> costs = new LinkedHashMap<>();
        final String[] options = nodeOptions(store, keys);
        final Path folder = Files.createDirectory(temp.resolve(store + keys));
        try (NodeProcesses cluster =
                NodeProcesses.withRing(folder, Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4 -Xmx4g"))) {
            if (store.equals("memory")) {
                cluster.keepDataInMemory();
            }
            cluster.init(3, options);
            try (QuorateClient client = QuorateClient.connect("quorate://" + cluster.address(0) + "?timeout=30s")) {
                costs.put("load", microsEach(keys, () -> {
                    NumberedKeys.put(client, keys);
                    awaitCompactions(cluster);
                }));
                costs.put(
                        "random get",
                        microsEach(
                                GETS,
                                () -> NumberedKeys.forEach(GETS, i -> {
                                    final int number = new SplittableRandom(i).nextInt(keys);
                                    return client.async()
                                            .get(NumberedKeys.key(number))
                                            .thenAccept(
                                                    found -> assertEquals(NumberedKeys.value(number), found.text()));
                                })));
            }
            costs.put("repair", microsEach(keys, () -> cluster.succeed("repair", cluster.address(2))));
            cluster.node(2).kill();
            if (Files.exists(cluster.data(2))) {
                Files.move(cluster.data(2), folder.resolve("lost"));
            }
            costs.put("rebuild", microsEach(keys, () -> {
                cluster.launch(2, options);
                cluster.awaitVote(2);
            }));
            assertEquals(keys, cluster.keyCount(2));
        }
        return costs;
    }

    private static String[] nodeOptions(final String store, final int keys) {
        // The pull's rate limit would hide what the store costs.
        final List<String> options = new ArrayList<>(List.of("--repair-every=0s", "--pull-rate=1G"));
        if (store.equals("disk")) {
            // Both stores cache the same share of their keys, or the gets would compare hits with misses.
            options.add("--data-memory=" + DiskOptions.DEFAULT_MEMORY_BYTES * keys / KEYS);
        }
        return options.toArray(String[]::new);
    }

    /** The compactions that a load leaves behind are its own cost, not that of the gets. */
    private static void awaitCompactions(final NodeProcesses cluster) {
        final long[] window = {System.nanoTime(), cpuNs(cluster)};
        assertTrue(
                Poll.withinSeconds(600, () -> {
                    final long wallNs = System.nanoTime() - window[0];
                    if (wallNs < TimeUnit.MILLISECONDS.toNanos(500)) {
                        return false;
                    }
                    final long busyNs = cpuNs(cluster) - window[1];
                    window[0] += wallNs;
                    window[1] += busyNs;
                    return busyNs < wallNs / 10;
                }),
                "the nodes do not come to rest");
    }

    private static long cpuNs(final NodeProcesses cluster) {
        return IntStream.range(0, 3)
                .mapToLong(number -> ProcessHandle.of(cluster.node(number).pid())
                        .flatMap(node -> node.info().totalCpuDuration())
                        .orElseThrow()
                        .toNanos())
                .sum();
    }

    private static double microsEach(final int count, final Executable step) throws Throwable {
        final long startNs = System.nanoTime();
        step.execute();
        return (System.nanoTime() - startNs) / 1e3 / count;
    }
}
