package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.ReplicaRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class StoreScrubTest {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final int KEYS = 10_000;

    private final FakeEnv env = new FakeEnv();
    private int readCount;
    private int failuresLeft;

    private StorageNode filledNode() {
        final StorageNode node = new StorageNode(
                NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))),
                new ForwardingEngine(new MemoryEngine(env)) {
                    @Override
                    public byte[] scan(
                            final byte[] start,
                            final byte[] end,
                            final int limitCount,
                            final boolean wantValues,
                            final Visitor visitor) {
                        if (start.length > 0 && failuresLeft-- > 0) {
                            throw new IllegalStateException("too many open files");
                        }
                        return super.scan(start, end, limitCount, wantValues, (key, record) -> {
                            final boolean isTaken = visitor.visit(key, record);
                            readCount += isTaken && record.valueLength() > 0 ? 1 : 0;
                            return isTaken;
                        });
                    }
                },
                env);
        for (int i = 0; i < KEYS; i++) {
            final byte[] key = ("k" + i).getBytes(StandardCharsets.UTF_8);
            final NodeRequest store = new NodeRequest()
                    .begin(ReplicaRequest.STORE)
                    .keyAndValue(key, key)
                    .version(1, 1);
            node.handle(store, new NodeReply(), new ReplySink() {
                @Override
                public void onReply(final NodeReply reply) {}

                @Override
                public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {}
            });
        }
        return node;
    }

    private void runFor(final StoreScrub scrub, final long durationNs) {
        final long endNs = env.nowNs() + durationNs;
        while (endNs - env.nowNs() > 0) {
            env.advanceNs(Math.min(scrub.step() - env.nowNs(), endNs - env.nowNs()));
        }
    }

    @Test
    void shouldReadEveryValueOnceADayAndSlowlyWhenSomeReadsFail() {
        try (StorageNode node = filledNode()) {
            final StoreScrub scrub = new StoreScrub(node, env, DAY_NS);
            failuresLeft = 3;

            runFor(scrub, DAY_NS * 3 / 4);
            assertEquals(KEYS / 2, readCount);
            runFor(scrub, DAY_NS / 4);
            assertEquals(KEYS, readCount);
            runFor(scrub, 2 * DAY_NS);
            assertEquals(3 * KEYS, readCount);
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldReportDamageWhenABlockOfASingleNodeRotsUnread(@TempDir final Path temp) throws Exception {
        final NodeServerBuilder builder = NodeServer.builder()
                .listen("127.0.0.1:" + Ports.take(1).get(0))
                .placement(new RingConfig(RingConfig.DEFAULT.hash(), 1, 1))
                .data(temp.resolve("data"))
                .warmup(Duration.ZERO)
                .syncOptions(SyncOptions.DEFAULT.withUpkeep(SyncOptions.NEVER, TimeUnit.SECONDS.toNanos(1)));
        final long seed = 1;
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final byte[] value = new byte[10_000];
        try (NodeServer node = builder.start()) {
            node.awaitReady(Duration.ofSeconds(60));
            try (QuorateClient client = QuorateClient.connect(
                    "quorate://" + node.name() + "?timeout=30s&dial-timeout=30s&read-quorum=1&write-quorum=1")) {
                for (int i = 0; i < 100; i++) {
                    random.nextBytes(value);
                    client.putBytes("k" + i, value);
                }
            }
        }
        final Path flushed = largestTable(temp.resolve("data/db"));
        try (NodeServer node = builder.start()) {
            Poll.until("the start has read all keys", () -> node.node().space().deadCount() >= 0);
            // RocksDB rewrites the table after that read, and the new file would lack the damage.
            Poll.until("the table is compacted", () -> Files.notExists(flushed));
            assertFalse(node.node().condition().isDamaged());
            final Path table = largestTable(temp.resolve("data/db"));

            try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
                file.seek(file.length() / 2);
                file.write(new byte[100]);
            }

            assertTrue(Poll.withinSeconds(60, () -> node.node().condition().isDamaged()));
        }
    }

    private static Path largestTable(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparing(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }
}
