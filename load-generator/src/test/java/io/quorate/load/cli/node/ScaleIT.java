package io.quorate.load.cli.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.quorate.QuorateClient;
import io.quorate.load.cli.NumberedKeys;
import io.quorate.load.cli.Program;
import io.quorate.load.cli.RingProcesses;
import io.quorate.load.cli.option.Numbers;
import io.quorate.proto.v1.ScanEntry;
import io.quorate.proto.v1.ScanResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Millions of keys on node processes with default options. Bytes and counts must keep their limits; times are only printed. {@code -Pscale} runs it. */
@Tag("idle")
@EnabledOnOs(OS.LINUX)
@Timeout(3_600)
class ScaleIT {
    private static final int KEYS = Integer.getInteger("quorate.scale.keys", 5_000_000);
    private static final int MISSED = KEYS / 5_000;
    private static final long DATA_BYTES =
            (long) KEYS * (NumberedKeys.key(0).length() + NumberedKeys.value(0).length());
    /** As in production, unless the environment says otherwise. */
    private static final Map<String, String> COMPILERS =
            Map.of("_JAVA_OPTIONS", System.getenv().getOrDefault("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4"));
    /** Otherwise a repair would be part of what is measured. */
    private static final String ONLY_BY_HAND = "--repair-every=0s";

    /** A new ring makes every JVM compile again. With processors to spare, that would not keep their other threads waiting. */
    private static final boolean IDLE_COMPILERS = Boolean.getBoolean("quorate.scale.idleCompilers");

    private static final int QUIET_S = 30;

    @TempDir
    private Path temp;

    @Test
    void shouldStayBelowOneGibibyteWhenANodeHasManyKeys() throws Exception {
        try (RingProcesses cluster = new RingProcesses(temp, COMPILERS)) {
            cluster.succeed("init", "--linearizable-puts", "--replication-factor=1", "--members=" + cluster.name(0));
            cluster.start(0, "--replication-factor=1");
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
        try (RingProcesses cluster = new RingProcesses(temp, Map.of())) {
            cluster.init(10, ONLY_BY_HAND);
            try (QuorateClient client = cluster.client().connect()) {
                NumberedKeys.put(client, keyCount);
            }
            // Without the command, whose questions are on the same wire.
            final Program adding = cluster.begin("add", cluster.name(10));
            adding.awaitOut("waits");
            adding.kill();
            final long before = loopbackBytes();
            cluster.start(10, ONLY_BY_HAND);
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
    void shouldServeOnWhenANodeIsRepairedAndRebuiltAndAnotherAdded() throws Exception {
        try (RingProcesses cluster = new RingProcesses(temp, COMPILERS)) {
            cluster.init(3, ONLY_BY_HAND);
            try (QuorateClient client = cluster.client().connect()) {
                NumberedKeys.put(client, KEYS);
            }
            repair(cluster);
            try (QuorateClient client = cluster.client().connect();
                    SteadyLoad load = new SteadyLoad(client, KEYS)) {
                // For the compilers.
                NumberedKeys.put(client, KEYS / 50);
                NumberedKeys.check(client, KEYS / 50, NumberedKeys::value);
                measure("rebuild", cluster, 2, load, () -> {
                    cluster.node(2).kill();
                    Files.move(cluster.data(2), temp.resolve("lost"));
                    cluster.start(2, ONLY_BY_HAND);
                    schedule(cluster.node(2), "--idle");
                    cluster.awaitVote(2);
                    schedule(cluster.node(2), "--other");
                });
                assertEquals(KEYS, cluster.keyCount(2));
                scheduleCompilers(cluster, "--idle");
                measure("fourth node", cluster, 3, load, () -> {
                    cluster.start(3, ONLY_BY_HAND);
                    schedule(cluster.node(3), "--idle");
                    final Program adding = cluster.begin("add", cluster.name(3));
                    schedule(adding, "--idle");
                    RingProcesses.succeed(adding);
                });
                scheduleCompilers(cluster, "--other");
                assertEquals(0.75 * KEYS, (double) cluster.keyCount(3), 0.1 * KEYS);
            }
        }
    }

    /** A new process would have a machine of its own. Here it gets the processor time that the others leave, if the test runs as root. */
    private static void schedule(final Program program, final String policy) throws IOException, InterruptedException {
        if ("root".equals(System.getProperty("user.name"))) {
            chrt("--all-tasks", policy, "--pid", "0", Long.toString(program.pid()));
        }
    }

    private static void scheduleCompilers(final RingProcesses cluster, final String policy)
            throws IOException, InterruptedException {
        if (!IDLE_COMPILERS) {
            return;
        }
        for (final long pid : List.of(
                ProcessHandle.current().pid(),
                cluster.node(0).pid(),
                cluster.node(1).pid(),
                cluster.node(2).pid())) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
                final List<Path> compilers = threads.filter(ScaleIT::isCompiler).toList();
                assertFalse(compilers.isEmpty(), "no C2 compiler in process " + pid);
                for (final Path thread : compilers) {
                    assertEquals(
                            0, chrt(policy, "--pid", "0", thread.getFileName().toString()), "chrt needs root");
                }
            }
        }
    }

    private static boolean isCompiler(final Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).startsWith("C2 Compiler");
        } catch (final IOException ended) {
            return false;
        }
    }

    private static int chrt(final String... args) throws IOException, InterruptedException {
        final ProcessBuilder command = new ProcessBuilder("chrt");
        command.command().addAll(List.of(args));
        final Process chrt = command.start();
        assertTrue(chrt.waitFor(1, TimeUnit.MINUTES));
        return chrt.exitValue();
    }

    private static void measure(
            final String name,
            final RingProcesses cluster,
            final int node,
            final SteadyLoad load,
            final Executable step)
            throws Exception {
        // What the last step has left to compilers and compactions would flatter the ratio.
        load.measure(QUIET_S);
        final String before = load.measure(2 * QUIET_S);
        final long beganNs = System.nanoTime();
        assertDoesNotThrow(step);
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs);
        System.out.println(name + ": before " + before + "; meanwhile " + load.sinceLast() + "; "
                + cluster.keyCount(node) + " keys in " + seconds + " s, at most "
                + (cluster.node(node).peakMemoryKb() >> 10) + " MiB");
    }

    private static void repair(final RingProcesses cluster) throws Exception {
        // The slowest node may have missed some of the load.
        cluster.succeed("repair");
        assertTrue(repairBytes(cluster, 0) <= DATA_BYTES / 1_000);

        cluster.node(2).kill();
        try (QuorateClient client = cluster.client().connect()) {
            NumberedKeys.put(client, MISSED);
        }
        cluster.start(2, ONLY_BY_HAND, "--verbose");
        cluster.awaitVote(2);
        cluster.node(2).awaitErr("hash tree is complete");
        assertTrue(repairBytes(cluster, MISSED) <= DATA_BYTES / 100);
    }

    private static long repairBytes(final RingProcesses cluster, final int missedCount) throws Exception {
        final long beganNs = System.nanoTime();
        final long before = loopbackBytes();
        final String said = cluster.succeed("repair", cluster.name(2)).strip();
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
