package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SweepTaskTest {
    private final FakeEnv env = new FakeEnv();
    private final long startMs = env.wallMs();
    private final EmbeddedCluster cluster = EmbeddedCluster.builder().env(env).start();

    @AfterEach
    void close() {
        cluster.close();
    }

    private Version ballot(final int rank) {
        return new Version(HybridLogicalClock.of(startMs, rank), 0);
    }

    private TestReply ask(final int node, final TestRequest request) {
        final Link link = Link.connected(cluster.transport(), cluster.node(node).descriptor(), env::nowNs);
        return link.reply(link.send(request));
    }

    private void prepare(final int node, final int key, final int rank) {
        ask(node, TestRequest.of(ReplicaRequest.PREPARE, new byte[] {(byte) key}, new byte[0], ballot(rank)));
    }

    private TestReply accept(final int node, final int key, final int rank, final long expiresAtMs) {
        final byte[] state = ByteBuffer.allocate(20)
                .put(AtomicStates.FORMAT)
                .putLong(expiresAtMs)
                .array();
        return ask(node, TestRequest.of(ReplicaRequest.ACCEPT, new byte[] {(byte) key}, state, ballot(rank)));
    }

    private long recordsAfterSweeps() {
        env.advance(Duration.ofMinutes(6));
        return cluster.nodes().stream()
                .filter(EmbeddedNode::isRunning)
                .mapToLong(node -> node.storage().entryCount())
                .sum();
    }

    @Test
    void shouldLeaveOnlyLiveKeysWhenNobodyReads() {
        for (int key = 2; key < 250; key++) {
            accept(0, key, 1, AtomicStates.NEVER);
            accept(1, key, 2, startMs + 1);
            prepare(2, key, 3);
        }
        prepare(0, 1, 1);
        accept(0, 0, 1, startMs + Duration.ofHours(1).toMillis());
        prepare(1, 0, 2);

        assertEquals(2, recordsAfterSweeps());
    }

    @Test
    void shouldRefuseALowerBallotWhenThePromiseIsGoneAndTheNodeRestarted() {
        prepare(0, 1, 2);
        cluster.node(2).crash();
        assertEquals(1, recordsAfterSweeps(), "a node that is down may have a value");
        cluster.node(2).restart();
        assertEquals(0, recordsAfterSweeps());
        cluster.node(0).crash();
        cluster.node(0).restart();

        assertTrue(accept(0, 1, 1, AtomicStates.NEVER).version().compareTo(ballot(2)) >= 0);
        assertEquals(0, recordsAfterSweeps());
    }
}
