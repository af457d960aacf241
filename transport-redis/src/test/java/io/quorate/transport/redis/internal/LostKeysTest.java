package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static io.quorate.transport.redis.internal.Deployment.assertSays;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.redis.RedisTransport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers lose keys while they run. */
@Timeout(120)
@Tag("slow")
class LostKeysTest {
    private static final String EVICTED = "it has evicted keys";

    private final Deployment cluster = new Deployment(3);

    @BeforeEach
    void found() throws Exception {
        cluster.init(USUAL, 0, 1, 2);
        cluster.put("key");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private String run(final int server, final String command) {
        return cluster.run(server, command.split(" ", -1));
    }

    /** By a volatile policy, since another one might pick the marker. The server is too full meanwhile to record which it was. */
    private void evict(final int server) {
        run(server, "SET cache page EX 1000");
        run(server, "CONFIG SET maxmemory 1");
        run(server, "CONFIG SET maxmemory-policy volatile-lru");
        Poll.until("an eviction", () -> run(server, "EXISTS cache").equals("0"));
        run(server, "CONFIG SET maxmemory-policy noeviction");
        run(server, "CONFIG SET maxmemory 0");
    }

    private void shareWithACache() throws Exception {
        run(0, "CONFIG SET maxmemory-policy volatile-lru");
        run(0, "CONFIG SET maxmemory 16mb");
        assertAllVote();
    }

    private void overfillTheCache() {
        run(0, "SET cache page EX 1000");
        run(0, "SETRANGE cache 20000000 end");
        Poll.until("an eviction", () -> run(0, "EXISTS cache").equals("0"));
    }

    private void assertAllVote() throws Exception {
        assertSays("nothing to do", cluster.rebuild());
    }

    @Test
    void shouldKeepItsVoteWhenItEvictsOnlyKeysWithATtl() throws Exception {
        shareWithACache();
        // Without a ledger, it is as an earlier release has left it.
        for (final String command :
                List.of("PING", "DEL quorate.ledger", "CONFIG RESETSTAT", "CONFIG SET maxmemory 15mb")) {
            run(0, command);
            overfillTheCache();
            assertAllVote();
        }
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            overfillTheCache();
            client.atomic().putIfAbsent("name", "owner");
        }
        overfillTheCache();
        run(0, "CONFIG SET maxmemory-policy noeviction");
        assertAllVote();
    }

    @Test
    void shouldLoseItsVoteWhenThePolicyWasAnotherBetweenTwoLooks() throws Exception {
        shareWithACache();
        assumeFalse(run(0, "INFO server").contains("redis_version:6."), "Redis 6 does not count CONFIG SET");
        overfillTheCache();
        run(0, "CONFIG SET maxmemory-policy allkeys-lru");
        run(0, "CONFIG SET maxmemory-policy volatile-lru");
        assertSays(EVICTED, cluster.whyNoVote(0));
    }

    @Test
    void shouldLoseItsVoteWhenItsLedgerIsEvictedToo() {
        evict(0);
        run(0, "DEL quorate.ledger");
        assertSays(EVICTED, cluster.whyNoVote(0));
    }

    private void awaitRevocation(final Revocation why) {
        Poll.until("the revocation", () -> cluster.run(
                        0, "EVAL", "return struct.unpack('>I8', redis.call('GET', 'quorate.id'), 17)", "0")
                .equals(Long.toString(why.code())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 noeviction", "1 noeviction", "1gb allkeys-lru"})
    void shouldHaveNoVoteAfterARestartWhenAClientHasSeenAnEviction(final String memory) {
        evict(0);
        run(0, "CONFIG SET maxmemory " + memory.split(" ", -1)[0]);
        run(0, "CONFIG SET maxmemory-policy " + memory.split(" ", -1)[1]);
        assertSays("noeviction", cluster.whyNoVote(0));

        cluster.restart(0);

        assertSays(EVICTED, cluster.whyNoVote(0));
    }

    @Test
    void shouldAnswerOnlyForLaterEvictionsWhenRebuilt() throws Exception {
        evict(0);
        assertSays("has its vote again", cluster.rebuild());
        assertSays("nothing to do", cluster.rebuild());
        run(0, "CONFIG RESETSTAT");
        cluster.assertEveryKeyWithout(1);

        evict(0);

        assertSays(EVICTED, cluster.whyNoVote(0));
    }

    @Test
    void shouldNoticeAnEvictionWhenAClientIsIdleAndHasFewRights() {
        for (int server = 0; server < 3; server++) {
            run(
                    server,
                    "ACL SETUSER app on >secret -@all +get +set +mget +getrange +evalsha +eval +info +time +config|get ~q:* ~quorate.*");
        }
        try (QuorateClient client =
                cluster.client(USUAL.withLogin("app", "secret")).connect()) {
            evict(0);
            awaitRevocation(Revocation.EVICTED);
            cluster.assertNoWrongAnswer(client);
        }
        run(0, "CONFIG RESETSTAT");
        assertSays(EVICTED, cluster.whyNoVote(0));
    }

    @Test
    void shouldRefuseTheNextAtomicRequestWhenAMajorityHasEvicted() {
        try (QuorateClient client =
                cluster.client(USUAL).requestTimeout(Duration.ofSeconds(1)).connect()) {
            evict(0);
            evict(1);
            assertThrows(QuorateException.class, () -> client.atomic().get("name"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHDB", "SWAPDB 0 1"})
    void shouldHaveNoVoteWhenItsDatabaseIsGone(final String command) {
        run(0, command);
        assertSays("it has lost its data", cluster.whyNoVote(0));
    }

    @Test
    void shouldLoseItsVoteWhenAnOldCopyIsSwappedIn() throws Exception {
        Script.MARKER_KEYS.forEach(key -> run(0, "COPY " + key + " " + key + " DB 1"));
        try (RedisTransport transport = RedisTransport.create(USUAL)) {
            new Link(transport, cluster.nodes(0).get(0)).dial();
            run(0, "SWAPDB 0 1");
            awaitRevocation(Revocation.WENT_BACK);
        }
        assertSays("has its vote again", cluster.rebuild());
    }

    @Test
    void shouldKeepItsVoteWhenKeysOfAnotherProgramExpire() throws Exception {
        run(0, "SET cache page PX 1");
        Poll.until("the expiry", () -> run(0, "EXISTS cache").equals("0"));
        assertFalse(cluster.rebuild().contains("has its vote again"));
    }
}
