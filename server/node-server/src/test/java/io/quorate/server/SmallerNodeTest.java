package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.RateLimiter;
import io.quorate.error.QuorateException;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.ring.RepairAge;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.ReplicaReply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One of three memory nodes has far less space than the others. */
@Tag("slow")
@Timeout(180)
class SmallerNodeTest {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final String ENTRY = "x".repeat(2_000);
    private static final int ENTRIES = 700;
    private static final ReplySink IGNORING = new ReplySink() {
        @Override
        public void onReply(final NodeReply reply) {}

        @Override
        public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {}
    };

    private final List<NodeServer> nodes = new ArrayList<>();
    private StorageNode small;
    private QuorateClient client;
    private AtomicKeys cache;

    @BeforeEach
    void startCluster() throws Exception {
        final List<String> members =
                Ports.take(3).stream().map(port -> "127.0.0.1:" + port).toList();
        for (final String member : members) {
            nodes.add(NodeServer.builder()
                    .listen(member)
                    .peers(members)
                    .warmup(Duration.ZERO)
                    .maxMemoryBytes(nodes.isEmpty() ? 1 << 20 : 16 << 20)
                    .start());
        }
        for (final NodeServer node : nodes) {
            node.awaitReady(Duration.ofSeconds(60));
        }
        small = nodes.get(0).node();
        client = QuorateClient.connect("quorate://" + String.join(",", members) + "?timeout=30s&dial-timeout=30s");
        cache = client.atomic().asCache();
    }

    @AfterEach
    void stopCluster() {
        client.close();
        nodes.forEach(NodeServer::close);
    }

    private void fillCache() {
        for (int i = 0; i < ENTRIES; i++) {
            setOnLargeNodes("cache/" + i, ENTRY);
        }
    }

    private void setOnLargeNodes(final String key, final String value) {
        Poll.until("a majority has " + key, () -> isTaken(() -> cache.set(key, value, LONG)));
    }

    /** A client may give up at the first refusal. */
    private static boolean isTaken(final Runnable write) {
        try {
            write.run();
            return true;
        } catch (final QuorateException e) {
            assertTrue(e.getMessage().contains("no space for"), e::toString);
            return false;
        }
    }

    private void compare() {
        final long before = Nodes.partsOf(small).repair(RepairScope.DEFAULT).endedCount();
        Poll.until(
                "the comparison has ended",
                () -> Nodes.partsOf(small).repair(null).endedCount() > before
                        && small.repairAge().ageMs() != RepairAge.UNKNOWN);
        assertEquals(List.of(), Nodes.partsOf(small).repair(null).skipped());
        assertFalse(small.repairAge().isBehind());
    }

    private void assertBelow(final int percent) {
        assertTrue(small.space().usedPercent() < percent, small.space().usageText());
    }

    /** The version and, without its value, the state of an atomic key; null if the node has none. */
    private static PeerEntry stateOn(final StorageNode node, final String key) {
        final byte[] name = AtomicNames.stateOf(key.getBytes(StandardCharsets.UTF_8));
        final PeerEntry[] found = new PeerEntry[1];
        node.scan(new byte[0], new byte[0], Integer.MAX_VALUE, false, (other, record) -> {
            if (Arrays.equals(name, other)) {
                found[0] = new PeerEntry(
                        name,
                        record.result() == ReplicaReply.TOMBSTONE,
                        record.timestamp(),
                        record.writerId(),
                        new byte[0]);
            }
            return true;
        });
        return found[0];
    }

    private long newestOf(final String key) {
        return nodes.stream()
                .map(node -> stateOn(node.node(), key))
                .mapToLong(state -> state == null ? 0 : state.timestamp())
                .max()
                .orElseThrow();
    }

    @Test
    void shouldPullSessionsButNoNewEntriesWhenTheShareOfCachesIsFull() {
        cache.set("cache/replaced", "old", LONG);
        cache.set("cache/grown", "old", LONG);
        client.atomic().set("session", "ada", LONG);
        Poll.until("it has the session", () -> stateOn(small, "session") != null);
        fillCache();
        setOnLargeNodes("cache/replaced", "new");
        setOnLargeNodes("cache/grown", ENTRY);
        Nodes.partsOf(small).forget(stateOn(small, "session"), IGNORING);
        assertNull(stateOn(small, "session"));

        compare();

        assertBelow(63);
        assertEquals(newestOf("session"), stateOn(small, "session").timestamp());
        assertEquals(
                newestOf("cache/replaced"), stateOn(small, "cache/replaced").timestamp());
        assertNotEquals(newestOf("cache/grown"), stateOn(small, "cache/grown").timestamp());
        nodes.get(1).close();
        assertEquals(ENTRY, cache.get("cache/grown").text());
        assertEquals(ENTRY, cache.get("cache/" + (ENTRIES - 1)).text());
    }

    @Test
    @Tag("full")
    void shouldPullNoNewWindowsWhenTheShareOfRateLimitersIsFull() {
        final RateLimiter limiter = client.atomic().rateLimiter("calls", 100, Duration.ofDays(1));
        for (int i = 0; i < 3_000; i++) {
            final String key = "u".repeat(150) + i;
            isTaken(() -> limiter.tryAcquire(key));
        }

        compare();

        assertTrue(nodes.get(1).node().usedBytes() > small.space().allowedBytes());
        assertBelow(78);
    }
}
