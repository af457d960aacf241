package io.quorate.system.cluster;

import static io.quorate.system.RelayedCluster.Machine.CLIENT_A;
import static io.quorate.system.RelayedCluster.Machine.CLIENT_B;
import static io.quorate.system.RelayedCluster.Machine.CLIENT_C;
import static io.quorate.system.RelayedCluster.Machine.NODE_0;
import static io.quorate.system.RelayedCluster.Machine.NODE_1;
import static io.quorate.system.RelayedCluster.Machine.NODE_2;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.error.InDoubtException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.WriteOrder;
import io.quorate.system.RelayedCluster;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Network partitions between real node processes, and clients with the default timeouts. Under load, each partition lasts
 * for {@code quorate.partition.seconds}, and {@code quorate.partition.seed} chooses the operations.
 */
@Tag("timed")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
final class PartitionIT {

    private static final long SEED = Long.getLong("quorate.partition.seed", System.nanoTime() & Integer.MAX_VALUE);

    /** Longer than a call's timeout, so that a call which waits for a cut link fails. */
    private static final Duration PARTITION = Duration.ofSeconds(Long.getLong("quorate.partition.seconds", 3));

    private static final Duration TTL = Duration.ofSeconds(5);
    private static final Duration PATIENT = Duration.ofMinutes(1);

    private final List<QuorateClient> clients = new ArrayList<>();
    private RelayedCluster cluster;
    private QuorateClient a;
    private QuorateClient b;
    private QuorateClient c;

    @TempDir
    private Path temp;

    @AfterEach
    void stop() {
        clients.forEach(client -> client.close(Duration.ZERO));
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void shouldServeEveryMajorityAndStayLinearizableWhenLinksFailUnderLoad() throws Exception {
        start("--linearizable-puts");
        try (CheckedTraffic traffic = new CheckedTraffic(clients, SEED)) {
            traffic.awaitProgress(clients);
            endure(traffic, "a node is cut off", clients, () -> cluster.isolate(NODE_0));
            // Rivals that share only one replica back off often. On a busy machine that nears the default timeout.
            traffic.competeWith(CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(10)));
            endure(traffic, "clients reach different pairs", clients, () -> {
                cluster.cut(CLIENT_A, NODE_0);
                cluster.cut(CLIENT_B, NODE_1);
                cluster.cut(CLIENT_C, NODE_2);
            });
            traffic.competeWith(CallOptions.DEFAULT);
            endure(traffic, "a node cannot receive", clients, () -> List.of(CLIENT_A, CLIENT_B, NODE_0, NODE_2)
                    .forEach(other -> cluster.cutOneWay(other, NODE_1)));
            endure(traffic, "a node cannot send", clients, () -> List.of(CLIENT_A, CLIENT_C, NODE_0, NODE_1)
                    .forEach(other -> cluster.cutOneWay(NODE_2, other)));
            // Last, because calls of the minority's client may still fail just after the healing.
            endure(traffic, "a client is in the minority", List.of(a, b), () -> cluster.isolate(CLIENT_C, NODE_1));
            traffic.judge("partition");
        }
    }

    private void endure(
            final CheckedTraffic traffic, final String name, final List<QuorateClient> served, final Runnable cut)
            throws InterruptedException {
        System.out.println(name);
        traffic.assertNoFailures("when " + name, served, () -> {
            cut.run();
            traffic.runFor(PARTITION, served);
            traffic.awaitProgress(served);
            heal();
            traffic.awaitProgress(clients);
        });
    }

    /** No timing lets these calls succeed, unless a quorum is too small. */
    @Test
    void shouldFailEveryCallAndPassTheLeaseOnWhenAClientIsInTheMinority() throws Exception {
        start();
        a.put("plain", "old");
        a.atomic().put("atomic", "old");
        try (Lease lost = a.atomic().acquire("leader", TTL, PATIENT).orElseThrow();
                Lease kept = b.atomic().acquire("kept", TTL, PATIENT).orElseThrow()) {
            cluster.isolate(CLIENT_A, NODE_0);
            b.put("plain", "new");
            b.atomic().put("atomic", "new");

            assertAll(
                    fails("get", a.async().get("plain")),
                    // Needs no confirmation, so that only the read quorum stands in its way.
                    fails("get of an absent key", a.async().get("absent")),
                    fails("put", a.async().put("put", "minority")),
                    fails("delete", a.async().delete("deleted")),
                    fails("atomic get", a.atomic().async().get("atomic")),
                    fails("atomic set", a.atomic().async().set("set", "minority")),
                    fails("increment", a.atomic().async().increment("counter", 1)),
                    fails("acquire", a.atomic().async().acquire("free", TTL, Duration.ZERO)));

            try (Lease next = c.atomic().acquire("leader", TTL, PATIENT).orElseThrow()) {
                assertFalse(lost.isHeld(), "both sides hold the lease");
                assertTrue(next.token() > lost.token());
                Poll.until("the old holder is told", lost.lost()::isDone);
                heal();
                assertFalse(lost.isHeld(), "a lost lease has come back");
                lost.closeAsync().join();
                assertTrue(a.atomic().acquire("leader", TTL, Duration.ZERO).isEmpty(), "the old holder has freed it");
            }
            assertTrue(kept.isHeld(), "a lease of the majority was not renewed");
        }
        assertEquals("new", a.get("plain").text());
        assertEquals("new", a.atomic().get("atomic").text());
        assertEquals("1", a.atomic().increment("counter", 1).value().text());
    }

    /** Takes a call that has started, so that several wait for their deadlines together. */
    private static Executable fails(final String name, final CompletableFuture<?> call) {
        return () -> {
            final Throwable error = assertThrows(CompletionException.class, call::join, name + " without a majority")
                    .getCause();
            assertInstanceOf(
                    QuorumNotMetException.class, error instanceof InDoubtException ? error.getCause() : error, name);
        };
    }

    @Test
    @Tag("full")
    void shouldLeaveAPutInDoubtWhenLinksToTheMajorityFailOneWay() throws Exception {
        start();
        final QuorateClient unheard = connect(cluster.client(CLIENT_A).writeOrder(WriteOrder.CLOCK));
        final QuorateClient unanswered = connect(cluster.client(CLIENT_B).writeOrder(WriteOrder.CLOCK));
        awaitAllLinks();
        for (final RelayedCluster.Machine node : List.of(NODE_1, NODE_2)) {
            cluster.cutOneWay(CLIENT_A, node);
            cluster.cutOneWay(node, CLIENT_B);
        }
        cluster.cut(CLIENT_C, NODE_0);

        assertEquals(
                Outcome.INDETERMINATE,
                assertThrows(QuorumNotMetException.class, () -> unheard.put("unheard", "a"))
                        .outcome());
        assertEquals(
                Outcome.INDETERMINATE,
                assertThrows(QuorumNotMetException.class, () -> unanswered.put("unanswered", "b"))
                        .outcome());
        // A default put sends no value before it has read the version.
        for (final QuorateClient client : List.of(a, b)) {
            assertEquals(
                    Outcome.NOT_APPLIED,
                    assertThrows(QuorumNotMetException.class, () -> client.put("unread", "value"))
                            .outcome());
        }

        Poll.until("the put whose replies were lost shows", () -> c.get("unanswered")
                .found());
        assertFalse(c.get("unheard").found());
        heal();
        Poll.until("the put that reached one node shows", () -> c.get("unheard").found());
        assertEquals("a", b.get("unheard").text());
        assertFalse(b.get("unread").found());
    }

    @Test
    @Tag("full")
    void shouldPullWhatANodeHasMissedWhenItReachesItsPeersAgain() throws Exception {
        start("--repair-every=1s");
        final QuorateClient ofOneNode = connect(
                cluster.client(CLIENT_C).consistency(Consistency.EVENTUAL).readQuorum(1));
        a.put("deleted", "old");
        cluster.cut(CLIENT_C, NODE_1);
        cluster.cut(CLIENT_C, NODE_2);
        Poll.until("the node has the key", () -> ofOneNode.get("deleted").found());

        cluster.isolate(CLIENT_C, NODE_0);
        // The first server of its URL is silent.
        final QuorateClient newcomer = connect(cluster.client(CLIENT_A));
        newcomer.put("missed", "new");
        newcomer.delete("deleted");
        assertFalse(
                Poll.within(PARTITION, () -> ofOneNode.get("missed").found()), "a repair has crossed the partition");

        // The links of clients stay cut, so that neither a late put nor a read repair can bring the writes.
        cluster.heal(NODE_0, NODE_1);
        cluster.heal(NODE_0, NODE_2);
        Poll.until("the node has pulled the put", () -> ofOneNode.get("missed").found());
        Poll.until(
                "the node has pulled the delete",
                () -> !ofOneNode.get("deleted").found());
    }

    private void start(final String... options) throws IOException, InterruptedException {
        cluster = RelayedCluster.start(temp, options);
        a = connect(cluster.client(CLIENT_A));
        b = connect(cluster.client(CLIENT_B));
        c = connect(cluster.client(CLIENT_C));
        awaitAllLinks();
    }

    /** In the background, since a new JVM on a busy machine can need more than the default dial timeout. */
    private QuorateClient connect(final QuorateClientBuilder builder) {
        final QuorateClient client = builder.connectInBackground(true).connect();
        clients.add(client);
        Poll.until("a new client is served", () -> isServed(client));
        return client;
    }

    private void heal() {
        cluster.heal();
        awaitAllLinks();
    }

    /** Until then, the next cut could leave a client with one node. */
    private void awaitAllLinks() {
        final long startNs = System.nanoTime();
        for (final QuorateClient client : clients) {
            Poll.until(
                    () -> "all nodes answer: " + client.nodes(),
                    () -> isServed(client) && hasHeardAllSince(client, startNs));
        }
    }

    private static boolean hasHeardAllSince(final QuorateClient client, final long startNs) {
        final long agoNs = System.nanoTime() - startNs;
        return client.nodes().stream()
                .allMatch(node -> node.connected()
                        && !node.sick()
                        && node.noVote() == null
                        && node.lastSuccessAgoNs() >= 0
                        && node.lastSuccessAgoNs() < agoNs);
    }

    private static boolean isServed(final QuorateClient client) {
        try {
            client.put("probe", "plain");
            client.atomic().put("probe", "atomic");
            return true;
        } catch (final QuorateException e) {
            return false;
        }
    }
}
