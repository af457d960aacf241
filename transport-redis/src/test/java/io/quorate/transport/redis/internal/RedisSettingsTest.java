package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static io.quorate.transport.redis.internal.Deployment.assertRefused;
import static io.quorate.transport.redis.internal.Deployment.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.engine.Replication;
import io.quorate.error.RingMismatchException;
import io.quorate.quorum.Consistency;
import io.quorate.ring.RingConfig;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Key prefix and write quorum, in clusters that have recorded them and in those that have not. Each test follows the advice that it gets. */
@Timeout(120)
@Tag("slow")
class RedisSettingsTest {
    private static final int A = 0;
    private static final int B = 1;
    private static final int C = 2;
    private static final RedisTransportOptions APP = USUAL.withKeyPrefix("app:");

    private final Deployment cluster = new Deployment(3);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldUseTheClustersPrefixWhenNoneIsGiven() throws Exception {
        cluster.init(APP, A, B, C);
        cluster.put(APP, "k");

        for (final int server : List.of(A, B, C)) {
            cluster.run(server, "FLUSHALL");
            cluster.rebuild();
        }

        cluster.assertEveryKey(APP);
        cluster.assertEveryKey(USUAL);
    }

    @Test
    void shouldRefuseWhenAnotherPrefixIsGiven() throws Exception {
        cluster.init(APP, A, B, C);
        cluster.put("k");
        final RedisTransportOptions wrong = USUAL.withKeyPrefix("other:");

        assertSays("leave the prefix out", Deployment.whyRefused(cluster.client(wrong)));
        assertRefused("leave the prefix out", () -> cluster.init(wrong, A, B, C));
        assertRefused("such as app:k", () -> cluster.configure("other:", null));
        cluster.run(A, "FLUSHALL");
        assertRefused("leave the prefix out", () -> cluster.rebuild(wrong, Map.of(), true));

        cluster.rebuild();
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldBlameThePrefixAndNotTheQuorumWhenNamesAreListedWithAnotherPrefix() throws Exception {
        cluster.init(APP, A, B, C);
        final Replication replication = new Replication(RingConfig.DEFAULT, 2, 2, Consistency.LINEARIZABLE);
        final RedisNames names = new RedisNames(replication, USUAL.withKeyPrefix("other:"), cluster.env);

        final String said = assertThrows(
                        IOException.class, () -> names.resume(cluster.nodes(A, B, C), new RedisScansTest.Pages()))
                .getMessage();

        assertTrue(said.startsWith("the cluster's key prefix is app: and not other:"), said);
    }

    @Test
    void shouldLetClientsNameThePrefixWhenTheClusterWasFoundedWithoutIt() throws Exception {
        cluster.init(USUAL, A, B, C);
        cluster.put(APP, "k");
        cluster.run(A, "FLUSHALL");

        assertRefused("give the clients' prefix", cluster::rebuild);

        cluster.rebuild(APP, Map.of(), false);
        assertEquals("1", cluster.run(A, "EXISTS", "app:k"));
    }

    /** Clients that do not read the facts may have written under any prefix. */
    @Test
    void shouldGoByTheRecordsWhenTheRecordedPrefixIsWrong() throws Exception {
        cluster.init(USUAL, A, B, C);
        cluster.put(APP, "k");
        List.of(A, B, C).forEach(server -> cluster.run(server, "APPEND", Script.FACTS_KEY, " prefix=q:"));
        cluster.run(A, "FLUSHALL");

        assertRefused("give the clients' prefix", cluster::rebuild);

        cluster.rebuild(APP, Map.of(), false);
        cluster.configure("app:", null);
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldTakeThePrefixOfItsClientsWhenTheClusterWasFoundedWithAnother() throws Exception {
        cluster.init(USUAL.withKeyPrefix("other:"), A, B, C);
        assertSays("quorate redis configure --redis-prefix app:", Deployment.whyRefused(cluster.client(APP)));

        cluster.configure("app:", null);

        cluster.put(APP, "k");
        cluster.assertEveryKey(USUAL);
    }

    @Test
    void shouldFindTheRecordsWhenAClusterWithoutFactsIsRebuiltWithoutItsPrefix() throws Exception {
        cluster.init(APP, A, B, C);
        cluster.dropFactsAndMarks(A, B, C);
        cluster.put(USUAL, "stray");
        cluster.forgetWrites();
        cluster.put(APP, "k", "other");
        cluster.run(A, "FLUSHALL");

        assertRefused("give the clients' prefix with --redis-prefix", cluster::rebuildAcceptingLoss);
        assertEquals("0", cluster.run(A, "DBSIZE"));

        cluster.rebuild(APP, Map.of(), false);
        assertEquals("2", cluster.run(A, "EXISTS", "app:k", "app:other"));
        assertNull(cluster.marker(A).facts());
        assertRefused("--redis-prefix", () -> cluster.configure(null, null));
        cluster.configure("app:", 2);
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldLearnTheFactsFromTheOthersWhenAServerWasRebuiltWithoutThem() throws Exception {
        cluster.init(APP, A, B, C);
        cluster.putWithout(C, "k");
        cluster.run(A, "FLUSHALL");
        cluster.rebuild();
        cluster.dropFactsAndMarks(A);
        cluster.run(B, "DEL", Script.MARKS_KEY);
        cluster.run(C, "DEL", Script.MARKS_KEY);

        cluster.assertEveryKeyWithout(B);

        assertEquals(cluster.marker(B).facts(), cluster.marker(A).facts());
    }

    @Test
    void shouldNotCallKeysAbsentWhenNoServerThatAnswersKnowsThePrefix() throws Exception {
        cluster.init(APP, A, B, C);
        cluster.put("k");
        cluster.dropFactsAndMarks(A, C);
        cluster.stop(B);

        assertSays("give the clients' prefix", Deployment.whyRefused(cluster.client(USUAL)));

        cluster.assertEveryKey(APP);
    }

    @Test
    void shouldRefuseAClientWhenItsWriteQuorumIsBelowTheClusters() throws Exception {
        cluster.init(USUAL, A, B, C);
        assertSays(
                "quorate redis configure --write-quorum 1",
                String.valueOf(assertThrows(
                                RingMismatchException.class,
                                cluster.client(USUAL).readQuorum(3).writeQuorum(1)::connect)
                        .getMessage()));

        cluster.configure(null, 1);

        try (QuorateClient client =
                cluster.client(USUAL).readQuorum(3).writeQuorum(1).connect()) {
            assertNull(client.ringHealth().warning());
        }
    }

    @Test
    void shouldNotCountOnTheOthersWhenWritesMayHaveHadOneReplica() throws Exception {
        cluster.init(cluster.ring(A, B, C).withWriteQuorum(1), USUAL, A, B, C);
        try (QuorateClient client =
                cluster.client(USUAL).readQuorum(3).writeQuorum(1).connect()) {
            cluster.put(client, "k");
        }
        final var own = cluster.folder(A);
        cluster.restartOn(A, cluster.emptyFolder());

        assertRefused("(the smallest write quorum is 1)", cluster::rebuild);
        assertRefused("Bring them back with their data", cluster::rebuild);

        cluster.restartOn(A, own);
        assertRefused("cannot grow from 1 to 2", () -> cluster.configure(null, 2));
        try (QuorateClient client =
                cluster.client(USUAL).readQuorum(3).writeQuorum(1).connect()) {
            assertEquals("value-1", client.get("k").text());
        }
    }

    @Test
    void shouldNeedAllMembersWhenSettingsChange() throws Exception {
        cluster.init(USUAL, A, B, C);
        cluster.put("k");
        assertRefused(
                "quorate redis configure --write-quorum 1",
                () -> cluster.init(cluster.ring(A, B, C).withWriteQuorum(1), USUAL, A, B, C));
        cluster.stop(C);
        assertRefused("start them", () -> cluster.configure(null, 1));

        cluster.restart(C);

        assertSays("smallest write quorum: 1", cluster.configure(null, 1).toString());
        cluster.assertEveryKey();
    }

    @Test
    void shouldAskForTheRightSettingsWhenAChangeHasEndedEarly() throws Exception {
        cluster.init(USUAL, A, B, C);
        cluster.put("k");
        final String facts = cluster.run(A, "GET", Script.FACTS_KEY);
        cluster.run(A, "SET", Script.FACTS_KEY, facts.replace("write-quorum=2", "write-quorum=1"));

        assertRefused("quorate redis configure", () -> cluster.init(USUAL, A, B, C));

        cluster.configure(null, null);
        assertEquals(1, cluster.marker(C).facts().writeQuorum());
        cluster.assertEveryKey();
    }

    @Test
    void shouldSkipUnknownFieldsButNotAnUnknownFormatWhenReadingFacts() throws Exception {
        cluster.init(APP, A, B, C);
        cluster.put("k");
        cluster.run(A, "APPEND", Script.FACTS_KEY, " colour=blue");
        cluster.assertEveryKeyWithout(B);

        cluster.run(A, "SETRANGE", Script.FACTS_KEY, "0", "cluster/2");

        assertSays("upgrade this program", cluster.whyNoVote(A));
    }
}
