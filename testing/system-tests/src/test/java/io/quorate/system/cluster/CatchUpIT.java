package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node misses writes without a restart. {@code testing/long-suite catch-up} runs this with a million keys and default options. */
@Timeout(300)
@Tag("slow")
@Tag("full")
final class CatchUpIT {
    private static final boolean IS_LONG = Integer.getInteger("quorate.catchUp.keys") != null;
    private static final int KEYS = Integer.getInteger("quorate.catchUp.keys", 5_000);
    private static final int VALUE_BYTES = 200;
    private static final long RECORD_BYTES = 32L + NumberedKeys.key(0).length() + VALUE_BYTES;
    private static final String WRITES = "quorate_node_pulled_writes_total";
    private static final String BYTES = "quorate_node_pulled_bytes_total";

    @TempDir
    private Path temp;

    private NodeProcesses start(final boolean isDurable, final String... options) throws Exception {
        final NodeProcesses nodes = NodeProcesses.withRing(
                temp, IS_LONG ? Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4 -Xmx1g") : Map.of());
        if (!isDurable) {
            nodes.keepDataInMemory();
        }
        nodes.init(3, options);
        try (QuorateClient client = nodes.client().connect()) {
            write(client, KEYS);
        }
        nodes.succeed("repair");
        return nodes;
    }

    private static void write(final QuorateClient client, final int count) {
        NumberedKeys.forEach(
                count, i -> client.async().put(NumberedKeys.key(i), NumberedKeys.value(i) + NumberedKeys.value(~i)));
    }

    private static void writePastTheLastNode(final NodeProcesses nodes, final int count) {
        try (QuorateClient client = nodes.clientWithout(2).connect()) {
            write(client, count);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCatchUpWithinTwoMinutesWhenANodeOrOnlyItsClientsWereCutOff(final boolean isDurable) throws Exception {
        try (NodeProcesses nodes = IS_LONG ? start(isDurable) : start(isDurable, "--repair-every=2s")) {
            for (final boolean isPaused : new boolean[] {true, false}) {
                final double wanted = nodes.node(2).metric(WRITES) + KEYS / 100.0;
                if (isPaused) {
                    nodes.node(2).signal("STOP");
                }
                writePastTheLastNode(nodes, KEYS / 100);
                nodes.node(2).signal("CONT");
                final long returnedNs = System.nanoTime();

                // A comparison that runs beside the writes does not count those that are younger than it.
                assertTrue(Poll.within(
                        Duration.ofMinutes(2),
                        () -> nodes.node(2).metric(WRITES) >= wanted
                                || nodes.node(2).metric("quorate_node_repair_age_seconds")
                                        < secondsSince(returnedNs) - 1));

                System.out.printf(
                        "durable %s, paused %s: caught up after %.0f s%n",
                        isDurable, isPaused, secondsSince(returnedNs));
                assertTrue(nodes.succeed("repair", nodes.address(2)).contains("had missed 0 writes"));
            }
            Cli.run("ring", "--target", nodes.url())
                    .expect(0, "\nrepair   " + nodes.address(2) + "  compared \\d+ s ago\n");
            Cli.run("ring", "--json", "--target", nodes.url()).expect(0, "\"repairAgeMs\":\\d+,\"behind\":false");
        }
    }

    private static double secondsSince(final long beganNs) {
        return (System.nanoTime() - beganNs) / 1e9;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPullLittleMoreThanItHasMissedWhenAShareOfTheKeysDiffers(final boolean isDurable) throws Exception {
        try (NodeProcesses nodes = start(isDurable, "--repair-every=0s", "--pull-rate=64M")) {
            for (final int missed : new int[] {KEYS / 1_000, KEYS / 10, KEYS / 2, KEYS / 10}) {
                writePastTheLastNode(nodes, missed);
                final double bytesBefore = nodes.node(2).metric(BYTES);
                final double writesBefore = nodes.node(2).metric(WRITES);
                final long cpuBeforeMs = restingCpuMs(nodes, 3);

                nodes.succeed("repair", nodes.address(2));

                final double bytes = nodes.node(2).metric(BYTES) - bytesBefore;
                System.out.printf(
                        "durable %s: missed %.1f MB of %.1f, pulled %.1f MB with %d ms of CPU%n",
                        isDurable,
                        missed * RECORD_BYTES / 1e6,
                        KEYS * RECORD_BYTES / 1e6,
                        bytes / 1e6,
                        cpuMs(nodes, 3) - cpuBeforeMs);
                assertEquals(missed, nodes.node(2).metric(WRITES) - writesBefore);
                assertTrue(bytes <= (2.0 * missed + KEYS / 10.0) * RECORD_BYTES, bytes + " bytes");
            }
            if (IS_LONG) {
                printCostOfARebuild(nodes, isDurable);
            }
        }
    }

    private void printCostOfARebuild(final NodeProcesses nodes, final boolean isDurable) throws Exception {
        nodes.stop(2);
        if (isDurable) {
            Files.move(nodes.data(2), temp.resolve("aside"));
        }
        final long beforeMs = restingCpuMs(nodes, 2);
        nodes.launch(2, "--repair-every=0s", "--pull-rate=64M").awaitOut("listening on ");
        final long startMs = cpuMs(nodes, 3) - cpuMs(nodes, 2);
        assertTrue(Poll.withinSeconds(600, () -> nodes.node(2).hasSaid("it has pulled its data")));
        System.out.printf(
                "durable %s: a rebuild takes %d ms of CPU%n", isDurable, cpuMs(nodes, 3) - beforeMs - startMs);
    }

    /** In the long run, it first lets compactions and compilers end. */
    private static long restingCpuMs(final NodeProcesses nodes, final int count) {
        boolean isBusy = IS_LONG;
        while (isBusy) {
            final long busyFromMs = cpuMs(nodes, count) + 100;
            isBusy = Poll.withinSeconds(1, () -> cpuMs(nodes, count) > busyFromMs);
        }
        return cpuMs(nodes, count);
    }

    private static long cpuMs(final NodeProcesses nodes, final int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> ProcessHandle.of(nodes.node(number).pid()).orElseThrow())
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
    }
}
