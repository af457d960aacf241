package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.Standing;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that restarts without its data. */
@Timeout(60)
class JoinTest {

    private static final int KEYS = 1_500;

    /** Runs before each record that a node pulls. Returns false to leave the write unanswered. */
    private volatile BooleanSupplier onPulledRecord = () -> true;

    private long maxEntriesCount = Integer.MAX_VALUE;

    @Test
    void shouldHaveNoVoteUntilItHasPulledWhenItsStoreWasLost() {
        try (EmbeddedCluster cluster = builder().start()) {
            final EmbeddedNode node = cluster.node(0);
            fill(cluster.node(1));
            final Link link = new Link(cluster.transport(), node.descriptor(), System::nanoTime);
            final List<Standing> standings = new ArrayList<>();
            onPulledRecord = () -> {
                standings.add(storageOf(node).standing());
                if (standings.size() == 1) {
                    link.connection.connect();
                    link.assertFailed(
                            link.send(Link.reading("key-0")), ReplicaListener.OVERLOADED, ReplicaListener.CODE_NO_VOTE);
                    assertEquals(
                            ReplicaReply.STORED,
                            link.reply(link.send(Link.storing("meanwhile", "v", 1)))
                                    .result());
                }
                return true;
            };

            node.crash();
            node.restart();

            assertEquals(Collections.nCopies(KEYS, Standing.JOINING), standings);
            assertEquals(Standing.VOTES, storageOf(node).standing());
            assertEquals(KEYS + 1, storageOf(node).entryCount());
            link.assertHolds("meanwhile", "v");
            for (int i = 0; i < KEYS; i += 100) {
                link.assertHolds("key-" + i, "value");
            }
        }
    }

    @Test
    void shouldServeAClientWhenItMeetsTheJoiningNode() {
        try (EmbeddedCluster cluster = builder().start();
                QuorateClient client = QuorateClient.builder()
                        .seeds(cluster.addresses())
                        .transport(cluster.transport())
                        .connect()) {
            client.put("before", "one");
            for (int round = 0; round < 2; round++) {
                final EmbeddedNode node = cluster.node(round);
                final String key = "meanwhile-" + round;
                onPulledRecord = () -> {
                    onPulledRecord = () -> true;
                    // On another thread, as a client of a real test would be.
                    CompletableFuture.runAsync(
                                    () -> {
                                        while (!client.nodes().stream().allMatch(NodeStatus::connected)) {
                                            Thread.onSpinWait();
                                        }
                                        // None of these may wait for the join.
                                        cluster.transport().close();
                                        assertEquals(3, cluster.addresses().size());
                                        assertTrue(cluster.epoch() > 1
                                                && cluster.nodes().contains(cluster.node(0)));
                                        client.put(key, "two");
                                        assertEquals("one", client.get("before").text());
                                    },
                                    task -> new Thread(task).start())
                            .join();
                    return true;
                };
                node.crash();
                node.restart();
            }

            // Leaves a quorum of the two rebuilt nodes.
            cluster.node(2).crash();
            assertEquals("one", client.get("before").text());
            assertEquals("two", client.get("meanwhile-0").text());
            assertEquals("two", client.get("meanwhile-1").text());
        }
    }

    @Test
    void shouldPullWhatIsLeftWhenOnePeerIsDownOneIsPausedAndTheClockStandsStill() {
        try (EmbeddedCluster cluster = builder().env(new FakeEnv(1, 0)).start()) {
            fill(cluster.node(1));
            cluster.node(1).pause();
            cluster.node(2).crash();

            assertEquals(KEYS, rebuild(cluster.node(0)));
        }
    }

    @Test
    void shouldGetItsKeysAndNoOthersWhenItSharesThemWithManyPeers() {
        try (EmbeddedCluster cluster = builder().nodes(20).start();
                QuorateClient client = QuorateClient.builder()
                        .seeds(cluster.addresses())
                        .transport(cluster.transport())
                        .writeQuorum(3)
                        .connect()) {
            for (int i = 0; i < KEYS; i++) {
                client.put("key-" + i, "value");
            }
            final long before = storageOf(cluster.node(0)).entryCount();

            assertTrue(before > 0);
            assertEquals(before, rebuild(cluster.node(0)));
        }
    }

    @Test
    void shouldGetItsKeysWhenOnlyANodeThatIsNoReplicaHasThem() {
        final RingConfig twoReplicas =
                new RingConfig(RingConfig.DEFAULT.hash(), RingConfig.DEFAULT.vnodesPerWeight(), 2);
        try (EmbeddedCluster cluster =
                builder().nodes(2).placement(twoReplicas, false).start()) {
            fill(cluster.node(1));
            cluster.addNode(NodeDescriptor.of("new:1"));
            final RingSnapshot ring = RingSnapshot.build(cluster.members(), twoReplicas, cluster.epoch());
            final int self = ring.indexOf(cluster.node(0).descriptor().name());
            final long own = IntStream.range(0, KEYS)
                    .mapToObj(i -> ("key-" + i).getBytes(StandardCharsets.UTF_8))
                    .filter(key -> ring.rankOf(ring.slotOf(ring.hash(key, 0, key.length)), self) >= 0)
                    .count();

            assertEquals(own, rebuild(cluster.node(0)));
        }
    }

    @Test
    void shouldGetAllKeysWhenARetiredNodeHasSomeAndAMemberTheRest() {
        try (EmbeddedCluster cluster = builder().nodes(4).start()) {
            fill(cluster.node(3));
            cluster.retireNode(cluster.node(3));
            final Link link =
                    Link.connected(cluster.transport(), cluster.node(2).descriptor(), System::nanoTime);
            link.reply(link.send(Link.storing("later", "v", 1)));

            assertEquals(KEYS + 1, rebuild(cluster.node(0)));
        }
    }

    @Test
    void shouldStayDownWhenItCannotStoreItsKeys() {
        try (EmbeddedCluster cluster = builder().start()) {
            final EmbeddedNode node = cluster.node(0);
            fill(cluster.node(1));
            maxEntriesCount = 10;
            node.crash();

            final String message =
                    assertThrows(IllegalStateException.class, node::restart).getMessage();

            assertTrue(
                    message.contains("cannot store what it gets back") && message.contains("the store is full"),
                    message);
            assertFalse(node.isRunning());
            maxEntriesCount = KEYS;
            assertEquals(KEYS, rebuild(node));
        }
    }

    @Test
    void shouldEndTheRestartWhenTheNodeCrashesWithWritesInFlight() {
        try (EmbeddedCluster cluster = builder().start()) {
            final EmbeddedNode node = cluster.node(0);
            fill(cluster.node(1));
            onPulledRecord = () -> {
                node.crash();
                return false;
            };
            node.crash();

            assertTimeoutPreemptively(Duration.ofSeconds(30), node::restart);

            assertNull(node.storage());
            onPulledRecord = () -> true;
            assertEquals(KEYS, rebuild(node));
        }
    }

    @Test
    void shouldUseTheOtherSourceWhenOneCrashesDuringThePull() {
        try (EmbeddedCluster cluster = builder().start()) {
            fill(cluster.node(1));
            fill(cluster.node(2));
            onPulledRecord = () -> {
                cluster.node(1).crash();
                return true;
            };

            assertEquals(KEYS, rebuild(cluster.node(0)));
        }
    }

    /** Returns how many keys the node has afterwards. */
    private static long rebuild(final EmbeddedNode node) {
        node.crash();
        node.restart();
        assertEquals(Standing.VOTES, storageOf(node).standing());
        return storageOf(node).entryCount();
    }

    private static StorageNode storageOf(final EmbeddedNode node) {
        final StorageNode storage = node.storage();
        assertNotNull(storage, () -> node.toString());
        return storage;
    }

    /** Writes all keys to one node alone. */
    private static void fill(final EmbeddedNode node) {
        final ReplySink ignored = new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {}

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {}
        };
        for (int i = 0; i < KEYS; i++) {
            storageOf(node).handle(Link.storing("key-" + i, "value", 1), new NodeReply(), ignored);
        }
        assertEquals(KEYS, storageOf(node).entryCount());
    }

    private EmbeddedClusterBuilder builder() {
        return EmbeddedCluster.builder().engines((config, env) -> {
            final StorageEngine engine =
                    new MemoryEngine(env, config.placement().hash(), maxEntriesCount, Long.MAX_VALUE);
            return new ForwardingEngine(engine) {
                @Override
                public void store(final ReplicaRequest request, final NodeReply reply) {
                    // Unlike a client's repair, a pulled record has no epoch.
                    final boolean isPulled = request.kind() == ReplicaRequest.REPAIR && request.ringEpoch() == 0;
                    if (!isPulled || onPulledRecord.getAsBoolean()) {
                        super.store(request, reply);
                    }
                }
            };
        });
    }
}
