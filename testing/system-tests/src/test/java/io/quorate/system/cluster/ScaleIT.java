package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.quorate.QuorateClient;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.proto.v1.ScanEntry;
import io.quorate.proto.v1.ScanResponse;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Millions of keys on node processes with default options. Bytes and counts must keep their limits; times are only printed. {@code testing/long-suite scale} runs it. */
@Tag("idle")
@EnabledOnOs(OS.LINUX)
@Timeout(3_600)
class ScaleIT {
    private static final int KEYS = Integer.getInteger("quorate.scale.keys", 5_000_000);
    private static final int MISSED = KEYS / 5_000;
    private static final long DATA_BYTES =
            (long) KEYS * (NumberedKeys.key(0).length() + NumberedKeys.value(0).length());
    /** Compilers as in production, unless the environment says otherwise. A node that is held back keeps the defaults of the whole machine. */
    private static final Map<String, String> COMPILERS = Map.of(
            "_JAVA_OPTIONS",
            System.getenv().getOrDefault("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4") + " -XX:ActiveProcessorCount="
                    + Runtime.getRuntime().availableProcessors());
    /** Otherwise a repair would be part of what is measured. */
    private static final String ONLY_BY_HAND = "--repair-every=0s";

    private static final int QUIET_S = 30;

    @TempDir
    private Path temp;

    @Test
    void shouldStayBelowOneGibibyteWhenANodeHasManyKeys() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, COMPILERS)) {
            cluster.succeed("init", "--linearizable-puts", "--replication-factor=1", "--members=" + cluster.address(0));
            cluster.launch(0, "--replication-factor=1");
            cluster.awaitVote(0);
            try (QuorateClient client = cluster.client()
                    .readQuorum(1)
                    .writeQuorum(1)
                    .replicationFactor(1)
                    .connect()) {
                NumberedKeys.put(client, 2 * KEYS);
                NumberedKeys.check(client, KEYS / 5, NumberedKeys::value);
            }
            final long peakKb = cluster.node(0).peakMemoryKb();
            System.out.println(cluster.keyCount(0) + " keys: at most " + (peakKb >> 10) + " MiB");
            assertTrue(peakKb <= 1 << 20);
        }
    }

    @Test
    void shouldMoveOnlyItsShareWhenAnEleventhNodeIsAdded() throws Exception {
        final int keyCount = KEYS / 5;
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, Map.of())) {
            cluster.init(10, ONLY_BY_HAND);
            try (QuorateClient client = cluster.client().connect()) {
                NumberedKeys.put(client, keyCount);
            }
            // Without the command, whose questions are on the same wire.
            final Program adding = cluster.begin("add", cluster.address(10));
            adding.awaitOut("waits");
            adding.kill();
            final long before = loopbackBytes();
            cluster.launch(10, ONLY_BY_HAND);
            cluster.awaitVote(10);
            final long bytes = loopbackBytes() - before;
            cluster.succeed("resume");

            final double ratio = bytes / (wireBytesPerKey() * 3.0 * keyCount / 11);
            System.out.println("eleventh node: " + cluster.keyCount(10) + " of " + 3 * keyCount + " copies, " + bytes
                    + " bytes on the wire, " + ratio + " of an eleventh");
            assertEquals(1, ratio, 0.2);
        }
    }

    @Test
    void shouldServeOnWhenANodeIsRepairedAndRebuilt() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, COMPILERS)) {
            fill(cluster);
            repair(cluster);
            try (QuorateClient client = cluster.client().connect();
                    SteadyLoad load = warmLoad(client)) {
                measure("rebuild", cluster, 2, load, () -> {
                    cluster.node(2).kill();
                    Files.move(cluster.data(2), temp.resolve("lost"));
                    cluster.launch(2, ONLY_BY_HAND);
                    Processors.holdBack(cluster.node(2));
                    cluster.awaitVote(2);
                });
                assertEquals(KEYS, cluster.keyCount(2));
            }
        }
    }

    @Test
    void shouldServeOnWhenTwoNodesAreAdded() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, COMPILERS)) {
            fill(cluster);
            try (QuorateClient client = cluster.client().connect();
                    SteadyLoad load = warmLoad(client)) {
                add("fourth node", cluster, 3, load);
                add("fifth node", cluster, 4, load);
            }
        }
    }

    private static void fill(final NodeProcesses cluster) throws Exception {
        cluster.init(3, ONLY_BY_HAND);
        try (QuorateClient client = cluster.client().connect()) {
            NumberedKeys.put(client, KEYS);
        }
    }

    private static SteadyLoad warmLoad(final QuorateClient client) throws Exception {
        NumberedKeys.put(client, KEYS / 50);
        NumberedKeys.check(client, KEYS / 50, NumberedKeys::value);
        return new SteadyLoad(client, KEYS);
    }

    private static void add(final String name, final NodeProcesses cluster, final int node, final SteadyLoad load)
            throws Exception {
        measure(name, cluster, node, load, () -> {
            cluster.launch(node, ONLY_BY_HAND);
            Processors.holdBack(cluster.node(node));
            cluster.node(node).awaitErr("is not a member");
            final Program adding = cluster.begin("add", cluster.address(node));
            Processors.holdBack(adding);
            NodeProcesses.succeed(adding);
        });
        assertEquals(3.0 * KEYS / (node + 1), (double) cluster.keyCount(node), 0.1 * KEYS);
    }

    private static void measure(
            final String name,
            final NodeProcesses cluster,
            final int node,
            final SteadyLoad load,
            final Executable step)
            throws Exception {
        // What the last step has left to compilers and compactions would flatter the ratio.
        load.measure(QUIET_S);
        final String before = load.measure(2 * QUIET_S);
        final long beganNs = System.nanoTime();
        final long stolenMs = Processors.stolenMs();
        assertDoesNotThrow(step);
        Processors.release(cluster.node(node));
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs);
        System.out.println(name + ": before " + before + "; meanwhile " + load.sinceLast() + "; "
                + cluster.keyCount(node) + " keys in " + seconds + " s, at most "
                + (cluster.node(node).peakMemoryKb() >> 10) + " MiB; the host stole "
                + (Processors.stolenMs() - stolenMs) + " ms");
    }

    private static void repair(final NodeProcesses cluster) throws Exception {
        // The slowest node may have missed some of the load.
        cluster.succeed("repair");
        assertTrue(repairBytes(cluster, 0) <= DATA_BYTES / 1_000);

        cluster.node(2).kill();
        try (QuorateClient client = cluster.client().connect()) {
            NumberedKeys.put(client, MISSED);
        }
        cluster.launch(2, ONLY_BY_HAND, "--verbose");
        cluster.awaitVote(2);
        cluster.node(2).awaitErr("hash tree is complete");
        assertTrue(repairBytes(cluster, MISSED) <= DATA_BYTES / 100);
    }

    private static long repairBytes(final NodeProcesses cluster, final int missedCount) throws Exception {
        final long beganNs = System.nanoTime();
        final long before = loopbackBytes();
        final String said = cluster.succeed("repair", cluster.address(2)).strip();
        final long bytes = loopbackBytes() - before;
        System.out.println(said + "; " + bytes + " bytes on the wire, of " + DATA_BYTES + ", in "
                + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs) + " ms");
        assertTrue(said.contains("had missed " + Numbers.counted(missedCount, "write")), said);
        return bytes;
    }

    private static int wireBytesPerKey() {
        return ScanResponse.newBuilder()
                .addEntries(ScanEntry.newBuilder()
                        .setKey(ByteString.copyFromUtf8(NumberedKeys.key(0)))
                        .setValue(ByteString.copyFromUtf8(NumberedKeys.value(0)))
                        .setTimestamp(1)
                        .setWriterId(1))
                .build()
                .getSerializedSize();
    }

    /** All that the machine has sent to itself, with the headers of TCP and IP. */
    private static long loopbackBytes() throws IOException {
        return Long.parseLong(Files.readString(Path.of("/sys", "class", "net", "lo", "statistics", "rx_bytes"))
                .strip());
    }
}
