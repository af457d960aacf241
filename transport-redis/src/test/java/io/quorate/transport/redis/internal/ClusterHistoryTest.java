package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static io.quorate.transport.redis.internal.Deployment.assertRefused;
import static io.quorate.transport.redis.internal.Deployment.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.redis.RedisRing;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Empty servers, and those of another cluster. Each test follows the advice that it gets. */
@Timeout(120)
@Tag("slow")
class ClusterHistoryTest {
    private static final int A = 0;
    private static final int B = 1;
    private static final int C = 2;
    private static final List<Integer> ALL = List.of(A, B, C);

    private final Deployment cluster = new Deployment(3);

    @AfterEach
    void close() {
        cluster.close();
    }

    private List<Path> foundAndWrite() throws Exception {
        cluster.init(USUAL, A, B, C);
        cluster.putWithout(C, "k");
        return ALL.stream().map(cluster::folder).toList();
    }

    private void emptyAll() throws Exception {
        for (final int server : ALL) {
            cluster.restartOn(server, cluster.emptyFolder());
        }
    }

    @Test
    void shouldHaveEveryKeyWhenAllServersGoBackFromEmptyFolders() throws Exception {
        final List<Path> own = foundAndWrite();
        emptyAll();

        assertSays("start it on its own directory", cluster.whyNoVote(A));
        assertRefused("start them on their own directories", cluster::rebuildAcceptingLoss);

        for (final int server : ALL) {
            cluster.restartOn(server, own.get(server));
            cluster.assertNoWrongAnswer();
        }
        cluster.assertEveryKey();
    }

    @Test
    void shouldServeOnlyAClientThatFollowsWhenASecondClusterIsFounded() throws Exception {
        final List<Path> own = foundAndWrite();
        try (QuorateClient staying = cluster.client(USUAL).connect();
                QuorateClient following =
                        cluster.client(USUAL).followNewHistory(true).connect()) {
            emptyAll();
            cluster.init(USUAL, A, B, C);

            Poll.until(
                    "one client has followed",
                    () -> following.nodes().stream().allMatch(node -> node.lastProblem() == null)
                            && following.ringHealth().healthy());
            assertFalse(following.get("k").found());
            Poll.until(
                    "the other says why not",
                    () -> String.valueOf(staying.ringHealth().problem()).contains("follow-new-history"));
            assertThrows(QuorateException.class, () -> staying.get("k"));

            for (final int server : ALL) {
                cluster.restartOn(server, own.get(server));
            }
            Poll.until("it has resumed", () -> staying.ringHealth().healthy());
            assertTrue(staying.get("k").found());
        }
    }

    @Test
    void shouldLeaveTheRealFoldersAsTheyAreWhenASecondClusterWasFoundedMeanwhile() throws Exception {
        final List<Path> own = foundAndWrite();
        final Facts first = cluster.marker(A).facts();
        emptyAll();
        cluster.init(USUAL, A, B, C);
        assertNotEquals(first, cluster.marker(A).facts());

        for (final int server : List.of(A, B)) {
            cluster.restartOn(server, own.get(server));
            assertSays("the data of another cluster", cluster.whyNoVote(server));
            assertRefused("on its own directory", cluster::rebuildAcceptingLoss);
            assertRefused("on its own directory", () -> cluster.init(USUAL, A, B, C));
        }
        cluster.restartOn(C, own.get(C));

        assertSays("nothing to do", cluster.rebuild());
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldTakeNoRecordOfAnotherClusterWhenAMemberHasItsFolder() throws Exception {
        cluster.init(USUAL, A, B, C);
        cluster.putWithout(B, "stranger");
        final Path foreign = cluster.folder(C);
        emptyAll();
        cluster.forgetWrites();
        foundAndWrite();
        cluster.restartOn(C, foreign);
        cluster.target(A);

        assertRefused("on an empty one and then run quorate redis rebuild", cluster::rebuildAcceptingLoss);

        cluster.restartOn(C, cluster.emptyFolder());
        cluster.rebuild();
        cluster.assertEveryKeyWithout(B);
        assertEquals("0", cluster.run(C, "EXISTS", "q:stranger"));
    }

    @Test
    void shouldAdoptNothingFromASecondClusterWhenAFolderWithoutFactsReturns() throws Exception {
        final List<Path> own = foundAndWrite();
        cluster.run(C, "FLUSHALL");
        cluster.rebuild();
        cluster.dropFactsAndMarks(A, B, C);
        emptyAll();
        cluster.init(USUAL.withKeyPrefix("app:"), A, B, C);
        cluster.restartOn(A, own.get(A));

        assertSays("start every member on its own directory", cluster.whyNoVote(A));
        assertRefused("start every member on its own directory", cluster::rebuild);

        cluster.restartOn(B, own.get(B));
        cluster.restartOn(C, own.get(C));
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldTakeAnEmptyServerWhenItsMemberWasRemovedBefore() throws Exception {
        foundAndWrite();
        cluster.init(new RedisRing(cluster.nodes(A, B), RingConfig.DEFAULT, false, 2, cluster.env), USUAL, A, B);
        cluster.run(C, "FLUSHALL");

        cluster.init(new RedisRing(cluster.nodes(A, B, C), RingConfig.DEFAULT, false, 3, cluster.env), USUAL, A, B, C);

        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldFoundAClusterOnSharedServersWhenTheUserMayNotListKeys() throws Exception {
        cluster.run(A, "SET", "other program", "its value");
        cluster.run(A, "ACL", "SETUSER", "default", "-scan");

        cluster.init(USUAL, A, B, C);

        cluster.put("k");
        cluster.assertEveryKeyWithout(B);
    }

    /** The servers are reached at other addresses than those in the ring, where nobody answers. */
    @Test
    void shouldVoteAfterARestartWhenItsWitnessIsReachedThroughATunnel() throws Exception {
        cluster.init(USUAL, A, B, C);
        ALL.forEach(cluster::stop);
        try (Deployment tunnels = new Deployment(2)) {
            tunnels.restartOn(A, cluster.folder(A));
            tunnels.restartOn(B, cluster.folder(B));
            tunnels.target(A, B);

            try (var client = tunnels.client(USUAL).connect()) {
                assertEquals(1, client.ringHealth().epoch());
            }
        }
    }

    @Test
    void shouldHaveNoVoteWhenItHasTheFolderOfAnotherMember() throws Exception {
        final List<Path> own = foundAndWrite();
        cluster.restartOn(A, cluster.copyOf(own.get(C)));

        assertSays("start it on its own directory", cluster.whyNoVote(A));
        cluster.target(B);
        assertRefused("start it on its own directory", cluster::rebuild);

        cluster.restartOn(A, own.get(A));
        cluster.target(A, B, C);
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldNotGiveAnEmptiedMemberAVoteWhenARingIsWrittenToIt() throws Exception {
        foundAndWrite();
        cluster.run(A, "FLUSHALL");
        final RedisRing later = new RedisRing(cluster.nodes(A, B, C), RingConfig.DEFAULT, false, 20, cluster.env);

        assertRefused("quorate redis rebuild", () -> cluster.init(later, USUAL, A, B, C));
        assertRefused("quorate redis rebuild", () -> cluster.init(cluster.ring(A, B, C), USUAL, A));

        cluster.rebuild();
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldKeepTheRecordsOfOneRestoredServerWhenTheOthersAreEmpty() throws Exception {
        foundAndWrite();
        cluster.run(A, "DEL", Script.ID_KEY);
        cluster.run(B, "FLUSHALL");
        cluster.run(C, "FLUSHALL");

        assertRefused("To keep them: quorate redis rebuild --accept-loss", () -> cluster.init(USUAL, A, B, C));

        cluster.rebuildAcceptingLoss();
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldBeginAgainWithAllRecordsWhenEveryIdentityWasDeleted() throws Exception {
        cluster.init(USUAL.withKeyPrefix("app:"), A, B, C);
        cluster.put("k");
        ALL.forEach(server -> cluster.run(server, "DEL", Script.ID_KEY));

        cluster.init(USUAL, A, B, C);

        cluster.assertEveryKey();
    }

    @Test
    void shouldKeepBothClustersRecordsWhenAnotherKeyPrefixIsChosen() throws Exception {
        foundAndWrite();
        Script.MARKER_KEYS.forEach(key -> cluster.run(A, "DEL", key));
        final String record = USUAL.keyPrefix() + "k";
        final String before = cluster.run(A, "DUMP", record);
        assertRefused("choose another key prefix", () -> cluster.init(USUAL, A));

        cluster.init(USUAL.withKeyPrefix("other:"), A);

        try (QuorateClient client =
                cluster.client(USUAL).readQuorum(1).writeQuorum(1).connect()) {
            assertFalse(client.get("k").found());
            client.put("k", "of the new cluster");
            assertEquals("of the new cluster", client.get("k").text());
        }
        assertEquals("1", cluster.run(A, "EXISTS", record));
        assertEquals(before, cluster.run(A, "DUMP", record));
        cluster.target(B, C);
        cluster.assertEveryKey();
    }

    @Test
    void shouldRefuseToBeginAgainWhenOnlyTheRingOfAServerWasDeleted() throws Exception {
        foundAndWrite();
        cluster.run(A, "DEL", Script.RING_KEY);

        assertRefused("quorate redis rebuild", () -> cluster.init(USUAL, A, B, C));

        cluster.rebuild();
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldNeedSomebodysWordWhenRecordsHaveNoMarker() throws Exception {
        foundAndWrite();
        Script.MARKER_KEYS.forEach(key -> cluster.run(A, "DEL", key));

        assertRefused("add --accept-loss to make them this cluster's", cluster::rebuild);
        assertRefused("choose another key prefix", () -> cluster.init(USUAL, A));

        cluster.rebuildAcceptingLoss();
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldKeepRingAndRecordsWhenARebuildOfAllServersEndsEarly() throws Exception {
        foundAndWrite();
        ALL.forEach(server -> cluster.run(server, "DEL", Script.ID_KEY));
        cluster.run(B, "ACL", "SETUSER", "default", "-strlen");
        assertRefused(cluster.address(B), cluster::rebuildAcceptingLoss);
        cluster.run(B, "ACL", "SETUSER", "default", "+strlen");
        final RedisRing same = new RedisRing(cluster.nodes(A, B, C), RingConfig.DEFAULT, false, 2, cluster.env);

        assertSays("if nobody is rebuilding it", cluster.whyNoVote(C));
        assertRefused("rebuild --accept-loss", () -> cluster.init(same, USUAL, A, B, C));

        cluster.rebuildAcceptingLoss();
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldNeedSomebodysWordWhenTheOnlyReplicaComesBackFromASnapshot() throws Exception {
        cluster.init(USUAL, A);
        try (var client = cluster.client(USUAL).readQuorum(1).writeQuorum(1).connect()) {
            client.put("k", "v");
        }
        cluster.restartWithoutLog(A, cluster.snapshotOf(A));

        assertRefused("add --accept-loss", cluster::rebuild);
        cluster.rebuildAcceptingLoss();
        // The old server hands over all that it has, so nothing is lost.
        cluster.rebuild(USUAL, Map.of(cluster.address(A), cluster.address(B)), false);

        cluster.target(B);
        try (var client = cluster.client(USUAL).readQuorum(1).writeQuorum(1).connect()) {
            assertEquals("v", client.get("k").text());
        }
    }
}
