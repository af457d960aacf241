package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicFate;
import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.server.NodeServer;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores of atomic keys whose deletes the cluster has purged. */
@Tag("slow")
@Timeout(180)
class PurgedKeysRestoreTest {
    private static final String USED = "--accept-mixed-data";

    private final List<AutoCloseable> open = new ArrayList<>();

    @TempDir
    private Path temp;

    private List<NodeServer> old;
    private AtomicKeys keys;

    @BeforeEach
    void startOldCluster() throws Exception {
        old = start("old", 3);
        old.forEach(node -> Nodes.partsOf(node.node()).setAtomicHorizonMs(1_000));
        keys = keysOf(old.get(0));
        for (final String key : List.of("early", "late", "kept")) {
            keys.put(key, "valid");
        }
        awaitRecords(3);
    }

    @AfterEach
    void stop() throws Exception {
        for (final AutoCloseable one : open) {
            one.close();
        }
    }

    private List<NodeServer> start(final String name, final int count) throws Exception {
        final List<String> members =
                Ports.take(count).stream().map(port -> "127.0.0.1:" + port).toList();
        final List<NodeServer> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(NodeServer.builder()
                    .listen(members.get(i))
                    .peers(members)
                    .warmup(Duration.ZERO)
                    .data(temp.resolve(name + i))
                    .start());
            open.add(nodes.get(i));
        }
        for (final NodeServer node : nodes) {
            node.awaitReady(Duration.ofSeconds(60));
        }
        return nodes;
    }

    private AtomicKeys keysOf(final NodeServer node) {
        final QuorateClient client =
                QuorateClient.connect("quorate://" + node.name() + "?timeout=30s&dial-timeout=30s");
        open.add(0, client);
        return client.atomic();
    }

    private void awaitRecords(final int count) throws Exception {
        Poll.until("the purge has ended", () -> old.stream()
                .allMatch(node -> node.node().entryCount() == count));
    }

    /** By an expiry, since a delete keeps its lineage for a minute. */
    private void kill(final String key, final int recordsLeft) throws Exception {
        keys.withTtl(Duration.ofMillis(1)).put(key, "revoked");
        awaitRecords(recordsLeft);
    }

    private String backUp(final int number) {
        final String backup = temp.resolve("backup" + number).toString();
        assertEquals(
                0,
                Cli.run("node", "backup", "--data=" + temp.resolve("old" + number), backup)
                        .exitCode());
        return backup;
    }

    private void restore(final NodeServer into, final int exitCode, final String says, final String... more) {
        final Cli.Result result = Cli.run(Stream.concat(
                        Stream.of(
                                "cluster",
                                "restore",
                                "--target=" + into.name(),
                                "--checkpoint=" + temp.resolve("checkpoint")),
                        Stream.of(more))
                .toArray(String[]::new));
        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue((result.out() + result.err()).contains(says), result::toString);
    }

    @Test
    @Tag("full")
    void shouldAskNothingWhenKeysArePurgedBetweenTheBackupsOfOneNight() throws Exception {
        final String first = backUp(0);
        kill("early", 2);
        final String second = backUp(1);
        kill("late", 1);
        final NodeServer fresh = start("new", 2).get(0);

        restore(fresh, ExitCode.OK, "included: 1 atomic key", first, second, backUp(2));

        final AtomicKeys restored = keysOf(fresh);
        assertNull(restored.get("early").text());
        assertEquals("valid", restored.get("late").text());
        assertEquals("valid", restored.get("kept").text());
    }

    @Test
    @Tag("full")
    void shouldBringNothingBackWhenAClusterGetsItsOwnBackups() throws Exception {
        final String first = backUp(0);
        final String second = backUp(1);
        kill("early", 2);

        restore(
                old.get(0),
                ExitCode.USAGE,
                "--doubtful-keys=drop so that no deleted key comes back",
                USED,
                first,
                second);
        restore(old.get(0), ExitCode.OK, "left out: 3 keys", USED, first, second, "--doubtful-keys=drop");
        assertNull(keys.get("early").text());
        assertEquals("valid", keys.get("kept").text());

        restore(old.get(0), ExitCode.OK, "included: 3 keys", USED, first, second, "--doubtful-keys=keep");
        assertEquals("valid", keys.get("early").text());
    }

    @Test
    @Tag("full")
    void shouldNotDenyAChangeWhenARestoreBringsBackAnOlderState() throws Exception {
        keys.delete("early");
        final String first = backUp(0);
        final String second = backUp(1);
        final List<Version> attempts =
                List.of(keys.put("early", "applied").value().version());
        assertEquals(AtomicFate.APPLIED, keys.fateOf("early", attempts));
        kill("early", 2);

        restore(old.get(0), ExitCode.OK, "left out", USED, first, second, "--doubtful-keys=drop");
        assertEquals(AtomicFate.UNKNOWN, keysOf(old.get(1)).fateOf("early", attempts));
    }

    @Test
    @Tag("full")
    void shouldRefuseARepeatedRestoreWhenAllItsKeysAreDeletedAndPurged() throws Exception {
        final String first = backUp(0);
        final String second = backUp(1);
        final List<NodeServer> next = start("new", 2);
        next.forEach(node -> Nodes.partsOf(node.node()).setAtomicHorizonMs(1_000));
        restore(next.get(0), ExitCode.OK, "restored 3 keys", first, second);
        final AtomicKeys restored = keysOf(next.get(0));
        for (final String key : List.of("early", "late", "kept")) {
            restored.withTtl(Duration.ofMillis(1)).put(key, "revoked");
        }
        Poll.until("no record is left", () -> next.stream()
                .allMatch(node -> node.node().entryCount() == 0));

        restore(next.get(0), ExitCode.USAGE, "has been written to", first, second);

        assertNull(restored.get("early").text());
    }

    @Test
    void shouldRefuseRecordsWhenTheyArePurgedAfterTheCheck() throws Exception {
        final RingState ring = old.get(0).node().ringState();
        try (GrpcTransport transport =
                        GrpcTransport.create(GrpcTransportOptions.builder().build());
                RestoreCalls calls =
                        new RestoreCalls(transport, NodeDescriptor.of(old.get(0).name()), Duration.ofSeconds(30))) {
            final List<PeerEntry> records = calls.scan(new byte[0], 0).records();
            kill("early", 2);

            assertThrows(IOException.class, () -> calls.importRecords(ring, records, true, 0));

            assertEquals(2, old.get(0).node().entryCount());
        }
    }

    @Test
    void shouldRefuseASecondCopyWhenTheRunningClusterHasPurgedKeys() throws Exception {
        final NodeServer fresh = start("new", 1).get(0);
        final String from = "--from=" + old.get(0).name();
        restore(fresh, ExitCode.OK, "restored 3 keys", from);

        restore(fresh, ExitCode.USAGE, "restore into an empty cluster", USED, from);
        restore(
                fresh,
                ExitCode.OK,
                "restored 0 keys into 1 node; 3 keys had that version already",
                USED,
                from,
                "--doubtful-keys=keep");
    }
}
