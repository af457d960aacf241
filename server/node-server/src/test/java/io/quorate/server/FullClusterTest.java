package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.node.internal.Nodes;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three memory nodes that refuse new data. */
@Tag("slow")
@Timeout(180)
class FullClusterTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String LARGE = "x".repeat(20_000);

    private final List<NodeServer> nodes = new ArrayList<>();
    private List<String> members;
    private QuorateClient client;

    @BeforeEach
    void startCluster() throws Exception {
        members = Ports.take(3).stream().map(port -> "127.0.0.1:" + port).toList();
        for (final String member : members) {
            nodes.add(start(member));
        }
        for (final NodeServer node : nodes) {
            node.awaitReady(LONG);
        }
        client = QuorateClient.connect("quorate://" + String.join(",", members) + "?timeout=30s&dial-timeout=30s");
    }

    private NodeServer start(final String member) throws Exception {
        return NodeServer.builder()
                .listen(member)
                .peers(members)
                .warmup(Duration.ZERO)
                .maxMemoryBytes(2 << 20)
                .start();
    }

    @AfterEach
    void stopCluster() {
        client.close();
        nodes.forEach(NodeServer::close);
    }

    /** Down to the last bytes. */
    private void fill() {
        for (final int size : new int[] {LARGE.length(), 1_000, 1}) {
            int number = 0;
            while (tryPut(size + "-" + number, LARGE.substring(0, size))) {
                number++;
            }
        }
    }

    private boolean tryPut(final String key, final String value) {
        try {
            client.put(key, value);
            return true;
        } catch (final QuorateException e) {
            assertTrue(e.getMessage().contains("the store is full"), e::toString);
            return false;
        }
    }

    @Test
    void shouldServeGetsDeletesAndLeasesWhenTheirPromisesArePurged() throws Exception {
        final AtomicKeys atomic = client.atomic();
        final AtomicKeys lock = atomic.withTtl(Duration.ofHours(1));
        nodes.forEach(node -> Nodes.partsOf(node.node()).setAtomicHorizonMs(500));
        lock.put("renewed", "holder");
        atomic.put("deleted", "1");
        lock.put("grown", "1");
        final Lease lease =
                atomic.acquire("released", Duration.ofHours(1), LONG).orElseThrow();
        Poll.until("only the states are left", () -> nodes.stream()
                .allMatch(node -> node.node().entryCount() == 4));
        nodes.forEach(node -> Nodes.partsOf(node.node()).setAtomicHorizonMs(LONG.toMillis()));
        fill();

        final QuorateException refusal = assertThrows(QuorateException.class, () -> atomic.put("grown", LARGE));
        assertEquals(Outcome.NOT_APPLIED, refusal.outcome(), refusal::toString);
        assertEquals("1", atomic.get("grown").text());
        assertThrows(QuorateException.class, () -> atomic.put("new", "1"));
        assertNull(atomic.get("new").text());
        try (QuorateClient other =
                QuorateClient.connect("quorate://" + members.get(0) + "?timeout=30s&dial-timeout=30s")) {
            // A second writer lengthens the lineage.
            other.atomic().withTtl(Duration.ofMillis(1)).put("renewed", "holder");
        }
        Poll.until("it has expired", () -> atomic.get("renewed").text() == null);
        lease.close();
        assertNull(atomic.get("released").text());
        atomic.delete("deleted");
        assertNull(atomic.get("deleted").text());
        client.delete("absent");
        assertFalse(tryPut("next", "1"));

        client.delete(LARGE.length() + "-0");

        assertTrue(tryPut("next", "1"));
    }

    @Test
    void shouldTakeWritesAgainWhenValuesExpireUnread() throws Exception {
        for (int i = 0; i < 20; i++) {
            client.atomic().withTtl(Duration.ofSeconds(3)).put("session-" + i, LARGE);
        }
        fill();

        Poll.until("the sessions are gone", () -> nodes.stream()
                .allMatch(node -> node.node().usedBytes() < 1_700_000));

        assertTrue(tryPut("next", LARGE));
    }

    @Test
    void shouldGetItsVoteBackWhenTheOthersHoldMoreThanIsAllowed() throws Exception {
        fill();
        for (int i = 0; i < 200; i++) {
            client.delete("absent-" + i);
        }

        nodes.get(2).close();
        nodes.set(2, start(members.get(2)));
        nodes.get(2).awaitReady(LONG);

        assertTrue(nodes.get(2).node().entryCount() >= nodes.get(0).node().entryCount());
    }
}
