package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.ring.RingConfig;
import io.quorate.ring.StoreRecord;
import io.quorate.server.NodeServer;
import io.quorate.testkit.internal.Ports;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster purges a later delete after the command has found its backups young enough. */
@Tag("slow")
@Timeout(120)
class OutlivedBackupsTest {
    private static final byte[] NONE = {};

    @TempDir
    private Path temp;

    @Test
    void shouldStopUnlessToldToKeepTheKeysWhenALaterDeleteMayHaveBeenPurged() throws Exception {
        try (NodeServer node = NodeServer.builder()
                .listen("127.0.0.1:" + Ports.take(1).get(0))
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .tombstoneGrace(Duration.ofDays(10))
                .warmup(Duration.ZERO)
                .data(temp.resolve("data"))
                .start()) {
            node.awaitReady(Duration.ofSeconds(60));
            TestRecords.plant(node.node(), List.of(TestRecords.value("key", 1)));
            final Cli.Result backup = Cli.run(
                    "node",
                    "backup",
                    "--data=" + temp.resolve("data"),
                    temp.resolve("backup").toString());
            assertEquals(ExitCode.OK, backup.exitCode(), backup::toString);
            tellOfPurge(node, HybridLogicalClock.of(System.currentTimeMillis(), 0));

            final Cli.Result refused = restore(node);
            assertEquals(ExitCode.FAILED, refused.exitCode(), refused::toString);
            assertTrue(refused.err().contains("add --doubtful-keys=keep"), refused::toString);
            final Cli.Result kept = restore(node, "--doubtful-keys=keep");
            assertEquals(ExitCode.OK, kept.exitCode(), kept::toString);
        }
    }

    /** As the call of a peer would, which carries the cluster's history. */
    private static void tellOfPurge(final NodeServer node, final long timestamp) {
        final ClusterHistory known = Objects.requireNonNull(Nodes.partsOf(node.node())
                .answer(handshake(ClusterHistory.UNKNOWN))
                .history());
        Nodes.partsOf(node.node()).answer(handshake(known.withPurge(timestamp)));
    }

    private static PeerCall handshake(final ClusterHistory history) {
        final StoreRecord peer = new StoreRecord("peer:1", 1, 1, 1, 1, 1);
        return new PeerCall(
                peer, false, false, 0, NONE, NONE, 0, List.of(), false, null, false, history, null, null, 0);
    }

    private Cli.Result restore(final NodeServer node, final String... more) {
        return Cli.run(Stream.concat(
                        Stream.of(
                                "cluster",
                                "restore",
                                "--accept-mixed-data",
                                "--target=" + node.name(),
                                "--checkpoint=" + temp.resolve("checkpoint"),
                                temp.resolve("backup").toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }
}
