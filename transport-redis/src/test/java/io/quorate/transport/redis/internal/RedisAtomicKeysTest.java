package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static io.quorate.transport.redis.internal.Deployment.assertRefused;
import static io.quorate.transport.redis.internal.Deployment.assertSays;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.error.UnsupportedException;
import io.quorate.metrics.ClientListener;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisSweep;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Atomic keys on real servers, in the hands of an operator. */
@Timeout(120)
@Tag("slow")
class RedisAtomicKeysTest {
    private static final int A = 0;
    private static final int B = 1;
    private static final int C = 2;
    private static final int D = 3;
    private static final int E = 4;
    private static final byte[] KEY = {'k'};
    private static final String COUNT_LARGE = "local n = 0 for _, key in ipairs(redis.call('KEYS', 'q:*')) do"
            + " if redis.call('STRLEN', key) > 1000 then n = n + 1 end end return n";

    private final RedisTransport transport = RedisTransport.create(USUAL);
    private final long nowMs = System.currentTimeMillis();
    private Deployment cluster;

    @AfterEach
    void close() {
        transport.close();
        if (cluster != null) {
            cluster.close();
        }
    }

    private void found(final int servers) throws Exception {
        cluster = new Deployment(servers);
        cluster.init(USUAL, A, B, C);
    }

    private <T> T use(final Function<AtomicKeys, T> call) {
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            return call.apply(client.atomic());
        }
    }

    private long increment() {
        return use(keys -> keys.increment("counter", 1).value().number());
    }

    private Link link(final int server) {
        return new Link(transport, cluster.nodes(server).get(0)).dial();
    }

    private Version ballot(final int rank) {
        return new Version(HybridLogicalClock.of(nowMs, rank), 1 << 16);
    }

    private static TestRequest prepare(final byte[] key, final Version ballot) {
        return TestRequest.of(ReplicaRequest.PREPARE, key, new byte[0], ballot);
    }

    private static TestRequest accept(final byte[] key, final Version version, final long expiresAtMs) {
        final byte[] state = ByteBuffer.allocate(100)
                .put(AtomicStates.FORMAT)
                .putLong(expiresAtMs)
                .array();
        return TestRequest.of(ReplicaRequest.ACCEPT, key, state, version);
    }

    private static TestRequest readPair(final byte[] key) {
        return TestRequest.of(ReplicaRequest.READ_PAIR, key, new byte[0], Version.NONE);
    }

    private static Version promiseOf(final TestReply reply) {
        return new Version(reply.timestamp(), reply.writerId());
    }

    private static Version stateOf(final TestReply reply) {
        return new Version(reply.previousTimestamp(), reply.previousWriterId());
    }

    /** As a release without atomic keys does: the new store gets no vote on them, and the key stays as it was. */
    private void rebuildWithOldRelease(final int server) throws Exception {
        cluster.run(server, "COPY", Script.ATOMIC_KEY, "kept");
        cluster.run(server, "DEL", Script.ID_KEY);
        cluster.rebuild();
        cluster.run(server, "RENAME", "kept", Script.ATOMIC_KEY);
    }

    private long sweep() throws Exception {
        return new RedisSweep(RingConfig.DEFAULT, USUAL, cluster.env).run(cluster.nodes(A), line -> {});
    }

    private List<String> turnOn() throws Exception {
        return new RedisSettings(USUAL, cluster.env).withAtomicKeys().change(cluster.nodes(A), null, null);
    }

    @Test
    void shouldServeClientsWhenTheyHaveOnlyTheDocumentedRightsAndScriptsAreForgotten() throws Exception {
        cluster = new Deployment(3);
        cluster.init(USUAL.withKeyPrefix("app:"), A, B, C);
        final String rights = "ACL SETUSER app on >secret -@all +get +set +mget +getrange +evalsha +eval +info +time"
                + " +config|get ~app:* ~quorate.*";
        for (int server = A; server <= C; server++) {
            assertEquals("OK", cluster.run(server, rights.split(" ", -1)));
        }
        final byte[] longest = "k".repeat(USUAL.maxKeyBytes()).getBytes(StandardCharsets.US_ASCII);
        final byte[] largest = new byte[USUAL.maxValueBytes()];
        try (QuorateClient client = cluster.client(USUAL.withLogin("app", "secret"))
                .policy(KeyValuePolicy.binary(longest.length, largest.length))
                .connect()) {
            final AtomicKeys keys = client.atomic();
            // From the second on, large values have a connection of their own.
            for (int i = 1; i <= 3; i++) {
                for (int server = A; server <= C; server++) {
                    cluster.run(server, "SCRIPT", "FLUSH");
                }
                largest[0] = (byte) i;
                keys.put(longest, largest);
                assertArrayEquals(largest, keys.get(longest).bytes());
                assertEquals(i, keys.increment("counter", 1).value().number());
            }
            assertFalse(keys.putIfAbsent("counter", "0").applied());
            assertFalse(client.get("counter").found());
        }
    }

    @Test
    void shouldNameTheCommandThatTurnsThemOnWhenAnOlderReleaseHasFoundedTheCluster() throws Exception {
        found(3);
        cluster.dropFactsAndMarks(A, B, C);
        cluster.run(C, "FLUSHALL");
        cluster.rebuild();
        assertSays("atomic keys: off", cluster.configure(null, null).toString());

        try (QuorateClient client = cluster.client(USUAL).connect()) {
            assertSays(
                    "quorate redis configure --atomic",
                    assertThrows(UnsupportedException.class, () -> client.atomic()
                                    .increment("counter", 1))
                            .getMessage());
            assertEquals("", cluster.run(A, "KEYS", "q:*"));

            assertEquals("atomic keys: on", turnOn().get(3));
            assertEquals(1, client.atomic().increment("counter", 1).value().number());
        }
    }

    @Test
    void shouldLeaveThemOffWhenAPlainKeyHasAReservedName() throws Exception {
        found(3);
        final byte[] name = AtomicNames.stateOf(KEY);
        link(A).ask(accept(KEY, ballot(1), AtomicStates.NEVER));
        cluster.dropFactsAndMarks(A, B, C);

        assertSays(
                HexFormat.of().formatHex(name),
                assertThrows(IOException.class, this::turnOn).getMessage());
        assertSays("atomic keys: off", cluster.configure(null, null).toString());
    }

    @Test
    void shouldFinishTurningThemOnWhenAnAttemptHasEndedEarly() throws Exception {
        found(3);
        try (Operator operator = new Operator(USUAL)) {
            for (final Server server : Survey.of(operator, cluster.nodes(B, C)).servers()) {
                server.setAtomicVote(AtomicVote.READY);
            }
        }
        assertThrows(UnsupportedException.class, this::increment);
        assertEquals("atomic keys: on", turnOn().get(3));
        assertEquals(1, increment());
    }

    @Test
    void shouldKnowEveryPromiseAndStateWhenRebuilt() throws Exception {
        found(3);
        link(A).ask(accept(KEY, ballot(1), AtomicStates.NEVER));
        link(B).ask(prepare(KEY, ballot(2)));
        cluster.run(C, "FLUSHALL");

        cluster.rebuild();

        final TestReply pair = link(C).ask(readPair(KEY));
        assertEquals(ballot(1), stateOf(pair));
        assertEquals(ballot(2), promiseOf(pair));
        assertEquals(
                ReplicaListener.STALE_EPOCH,
                link(A).call(prepare(KEY, ballot(3)).withRingEpoch(1)).fate());
    }

    @Test
    void shouldNotVoteWhenAnOlderReleaseHasRebuiltTheServer() throws Exception {
        found(3);
        rebuildWithOldRelease(C);
        link(A).ask(prepare(KEY, ballot(2)));

        final CallEnd refusal = link(C).call(prepare(KEY, ballot(3)));
        assertEquals(ReplicaListener.CODE_UNSUPPORTED, refusal.code());
        assertSays("atomic keys: run quorate redis rebuild", refusal.detail());
        assertRefused("quorate redis rebuild", this::turnOn);
        assertEquals(1, increment());

        assertSays("has its vote on atomic keys again", cluster.rebuild());
        assertEquals(ballot(2), promiseOf(link(C).ask(readPair(KEY))));
        assertSays("nothing to do", cluster.rebuild());
    }

    @Test
    void shouldGiveNoVoteWhenFewerThanHalfOfTheReplicasWereRead() throws Exception {
        found(3);
        assertEquals(1, increment());
        rebuildWithOldRelease(B);
        cluster.run(C, "FLUSHALL");

        assertSays("no vote on atomic keys", cluster.rebuild());
        assertThrows(UnsupportedException.class, this::increment);
        assertRefused("--accept-loss", cluster::rebuild);

        cluster.rebuildAcceptingLoss();
        assertEquals(2, increment());
    }

    @Test
    void shouldVoteWhenTheReplacedServerHasHandedItsRecordsOver() throws Exception {
        found(4);
        link(C).ask(prepare(KEY, ballot(2)));
        cluster.stop(B);

        cluster.replace(C, D);

        assertEquals(ballot(2), promiseOf(link(D).ask(readPair(KEY))));
        assertEquals(1, increment());
    }

    @Test
    void shouldMoveWithTheirKeysWhenTheMembersChange() throws Exception {
        found(5);
        final List<String> names =
                IntStream.range(0, 30).mapToObj(i -> "key-" + i).toList();
        use(keys -> names.stream().map(name -> keys.put(name, name)).toList());
        link(B).ask(prepare(KEY, ballot(2)));
        final RedisRing next = new RedisRing(cluster.nodes(A, D, E), RingConfig.DEFAULT, false, 2, cluster.env);
        cluster.stop(B);
        cluster.stop(C);
        assertRefused("atomic keys move only if 2 of their 3", () -> cluster.init(next, USUAL, A, D, E));
        assertEquals("0", cluster.run(D, "DBSIZE"));
        cluster.restart(B);

        cluster.init(next, USUAL, A, D, E);

        assertEquals(
                ReplicaListener.OVERLOADED,
                link(B).call(prepare(KEY, ballot(3))).fate());
        assertEquals(ballot(2), promiseOf(link(E).ask(readPair(KEY))));
        cluster.stop(A);
        assertEquals(
                names,
                use(keys -> names.stream().map(name -> keys.get(name).text()).toList()));
    }

    @Test
    void shouldFreeOnlyExpiredValuesWhenSwept() throws Exception {
        found(3);
        final int count = 1_500;
        final Link first = link(A);
        long last = 0;
        for (int i = 0; i < count; i++) {
            last = first.post(accept(("gone-" + i).getBytes(StandardCharsets.US_ASCII), ballot(1), nowMs - 1));
        }
        first.listener.await(last, Link.PATIENCE_NS);
        // An older value that never expires must not come to light.
        link(B).ask(accept(KEY, ballot(1), AtomicStates.NEVER));
        link(C).ask(accept(KEY, ballot(2), nowMs - 1));
        use(keys -> keys.withTtl(Duration.ofHours(1)).put("later", "v"));
        use(keys -> keys.put("never", "v"));

        assertEquals(count + 1, sweep());

        for (int server = A; server <= C; server++) {
            final TestReply pair = link(server).ask(readPair(KEY));
            assertEquals(ReplicaReply.TOMBSTONE, pair.previous());
            assertEquals(AtomicStates.afterExpiry(ballot(2)), stateOf(pair));
        }
        assertEquals(
                "vv", use(keys -> keys.get("later").text() + keys.get("never").text()));
        assertTrue(use(keys -> keys.putIfAbsent("gone-7", "new")).applied());
        assertEquals(0, sweep());
    }

    private Version oldBallot(final int rank) {
        return new Version(HybridLogicalClock.of(nowMs - 120_000, rank), 1 << 16);
    }

    private long records(final int... servers) {
        return IntStream.of(servers)
                .mapToLong(
                        server -> Long.parseLong(cluster.run(server, "EVAL", "return #redis.call('KEYS', 'q:*')", "0")))
                .sum();
    }

    private String report(final RedisSweep sweep) throws Exception {
        final StringBuilder lines = new StringBuilder();
        sweep.run(cluster.nodes(A), lines::append);
        return lines.toString();
    }

    @Test
    void shouldDeleteDeadRecordsAndKeepTheirPromisesWhenSwept() throws Exception {
        found(3);
        final byte[] live = {'l'};
        link(A).ask(accept(KEY, oldBallot(1), AtomicStates.NEVER));
        link(B).ask(accept(KEY, oldBallot(2), nowMs - 1));
        link(C).ask(prepare(KEY, oldBallot(4)));
        link(C).ask(prepare(new byte[] {'p'}, oldBallot(1)));
        link(A).ask(accept(new byte[] {'t'}, oldBallot(1), AtomicStates.NEVER));
        link(B).ask(TestRequest.of(ReplicaRequest.ACCEPT, new byte[] {'t'}, new byte[0], oldBallot(2))
                .withFlags(ReplicaRequest.FLAG_TOMBSTONE));
        // These stay: a value, the promise which says that it may not be chosen, and a round under way.
        link(A).ask(accept(live, oldBallot(1), AtomicStates.NEVER));
        link(B).ask(prepare(live, oldBallot(2)));
        link(C).ask(prepare(new byte[] {'y'}, new Version(HybridLogicalClock.of(System.currentTimeMillis(), 0), 0)));

        sweep();

        assertEquals(List.of(1L, 1L, 1L), List.of(records(A), records(B), records(C)));
        cluster.run(C, "FLUSHALL");
        cluster.rebuild();
        for (int server = A; server <= C; server++) {
            final Link link = link(server);
            assertTrue(promiseOf(link.ask(accept(KEY, oldBallot(3), AtomicStates.NEVER)))
                            .compareTo(oldBallot(4))
                    >= 0);
            final TestReply pair = link.ask(readPair(KEY));
            assertEquals(ReplicaReply.ABSENT, pair.previous());
            assertEquals(oldBallot(4).timestamp(), pair.previousTimestamp());
        }
        assertTrue(use(keys -> keys.putIfAbsent("k", "new")).applied());
    }

    @Test
    void shouldBringNoSweptValueBackWhenAServerIsRebuiltOnOldFiles() throws Exception {
        found(3);
        link(C).ask(accept(KEY, oldBallot(1), AtomicStates.NEVER));
        link(A).ask(accept(new byte[] {'l'}, oldBallot(1), AtomicStates.NEVER));
        final Path old = cluster.copyOf(cluster.folder(C));
        link(A).ask(accept(KEY, oldBallot(2), nowMs - 1));
        sweep();
        cluster.restartOn(C, old);
        cluster.run(C, "DEL", Script.ID_KEY);

        cluster.rebuild();

        assertEquals(ReplicaReply.ABSENT, link(C).ask(readPair(KEY)).previous());
        assertEquals(1, records(C));
    }

    @Test
    void shouldWarnOfSweptValuesWhenAllServersAreRestoredFromCopies() throws Exception {
        found(3);
        link(C).ask(accept(KEY, oldBallot(1), AtomicStates.NEVER));
        link(A).ask(accept(KEY, oldBallot(2), nowMs - 1));
        final Path old = cluster.copyOf(cluster.folder(C));
        sweep();
        cluster.restartOn(C, old);
        for (final int server : List.of(A, B, C)) {
            cluster.run(server, "DEL", Script.ID_KEY);
        }

        Deployment.assertSays("while it was down, they come back", cluster.rebuild(Deployment.USUAL, Map.of(), true));
    }

    @Test
    void shouldBringNoSweptValueBackWhenAFormerMemberReturns() throws Exception {
        found(4);
        link(C).ask(accept(KEY, oldBallot(1), AtomicStates.NEVER));
        cluster.init(new RedisRing(cluster.nodes(A, B, D), RingConfig.DEFAULT, false, 2, cluster.env), USUAL, A, B, D);
        link(A).ask(accept(KEY, oldBallot(2), nowMs - 1));
        sweep();

        cluster.init(new RedisRing(cluster.nodes(A, B, C), RingConfig.DEFAULT, false, 3, cluster.env), USUAL, A, B, C);

        assertEquals(0, records(A, B, C));
    }

    @Test
    void shouldBringNoSweptValueBackWhenAFormerMemberGetsTheRingLast() throws Exception {
        found(4);
        link(C).ask(accept(KEY, oldBallot(1), AtomicStates.NEVER));
        link(C).ask(accept(new byte[] {'l'}, oldBallot(1), AtomicStates.NEVER));
        cluster.init(new RedisRing(cluster.nodes(A, B, D), RingConfig.DEFAULT, false, 2, cluster.env), USUAL, A, B, D);
        link(A).ask(accept(KEY, oldBallot(2), nowMs - 1));
        sweep();
        final RedisRing back = new RedisRing(cluster.nodes(A, B, C), RingConfig.DEFAULT, false, 3, cluster.env);
        cluster.stop(C);
        cluster.init(back, USUAL, A, B);
        cluster.restart(C);

        cluster.init(back, USUAL, A, B, C);

        assertEquals(List.of(1L, 1L, 1L), List.of(records(A), records(B), records(C)));
    }

    @Test
    void shouldBringNoSweptValueBackWhenAMemberReturnsLateToItsOldPlacement() throws Exception {
        found(4);
        cluster.init(new RedisRing(cluster.nodes(A, B, C), RingConfig.DEFAULT, false, 2, cluster.env), USUAL, A, B, C);
        link(C).ask(accept(KEY, oldBallot(1), AtomicStates.NEVER));
        cluster.stop(C);
        cluster.init(new RedisRing(cluster.nodes(A, B, D), RingConfig.DEFAULT, false, 3, cluster.env), USUAL, A, B, D);
        link(A).ask(accept(KEY, oldBallot(2), nowMs - 1));
        link(A).ask(accept(new byte[] {'l'}, oldBallot(2), AtomicStates.NEVER));
        link(A).ask(accept(new byte[] {'m'}, oldBallot(2), AtomicStates.NEVER));
        sweep();
        final RedisRing back = new RedisRing(cluster.nodes(A, B, C), RingConfig.DEFAULT, false, 4, cluster.env);
        cluster.init(back, USUAL, A, B);
        cluster.restart(C);
        cluster.stop(B);

        final Exception refused = assertThrows(Exception.class, () -> cluster.init(back, USUAL, A, C));
        assertTrue(refused.getMessage().contains("start the other members"), refused::getMessage);
        cluster.restart(B);
        cluster.init(back, USUAL, A, B, C);

        assertEquals(List.of(2L, 2L, 2L), List.of(records(A), records(B), records(C)));
    }

    @Test
    void shouldSayWhyRecordsStayWhenAMemberAnUpgradeOrARightIsMissing() throws Exception {
        found(3);
        link(A).ask(prepare(KEY, oldBallot(1)));
        cluster.stop(C);
        assertRefused("were not swept", this::sweep);
        cluster.restart(C);
        for (int server = A; server <= C; server++) {
            cluster.run(
                    server,
                    ("ACL SETUSER op on >secret -@all +get +set +mget +getrange +evalsha +eval +info +time"
                                    + " +config|get +scan +strlen ~q:* ~quorate.*")
                            .split(" ", -1));
        }
        final RedisSweep sweep = new RedisSweep(RingConfig.DEFAULT, USUAL.withLogin("op", "secret"), cluster.env);
        // As if an earlier release had made the marks.
        cluster.run(B, "DEL", Script.LEDGER_KEY);
        cluster.visit();

        assertSays("--all-upgraded", report(sweep));
        assertSays("grant +del", report(sweep.withAllUpgraded()));
        cluster.run(A, "ACL", "SETUSER", "op", "+del");
        cluster.visit();
        assertSays("records deleted: 1", report(sweep));
    }

    @Test
    void shouldFreeExpiredValuesByOneClientWhenNobodyRunsASweep() throws Exception {
        found(3);
        try (QuorateClient first = cluster.client(USUAL).connect();
                QuorateClient second = cluster.client(USUAL).connect()) {
            first.atomic().put("lasting", "stays");
            first.atomic().set("brief", "x".repeat(100_000), Duration.ofMillis(1));
            second.atomic().set("long", "stays", Duration.ofHours(1));

            for (final int server : List.of(A, B, C)) {
                Poll.until("the value is freed", () -> "0".equals(cluster.run(server, "EVAL", COUNT_LARGE, "0")));
            }

            assertEquals(
                    1,
                    IntStream.of(A, B, C)
                            .filter(server -> "1".equals(cluster.run(server, "EXISTS", "quorate.sweep")))
                            .count());
            assertEquals("stays", first.atomic().get("lasting").text());
            assertEquals("stays", first.atomic().get("long").text());
        }
    }

    @Test
    void shouldGiveTheTurnToOneClientAndToNoneWhenAnOperatorHoldsIt() throws Exception {
        found(3);
        final long hourNs = Duration.ofHours(1).toNanos();
        final SweepTurn first = new SweepTurn(warning -> {});
        try (Operator operator = new Operator(USUAL)) {
            assertTrue(first.hold(operator, cluster.nodes(A, B, C), hourNs));
            assertFalse(new SweepTurn(warning -> {}).hold(operator, cluster.nodes(C, B, A), hourNs));
            assertTrue(first.hold(operator, cluster.nodes(A, B, C), hourNs));

            IntStream.of(A, B, C)
                    .forEach(server -> cluster.run(server, "SET", "quorate.sweep", "backup", "EX", "3600"));
            assertFalse(first.hold(operator, cluster.nodes(A, B, C), hourNs));
        }
    }

    @Test
    void shouldWarnARunningClientWhenItMayNotSweepAndWhenASweepIsDue() throws Exception {
        found(3);
        for (int server = A; server <= C; server++) {
            cluster.run(
                    server,
                    "ACL SETUSER app on >secret -@all +get +set +mget +getrange +evalsha +eval +info +time +config|get ~q:* ~quorate.*"
                            .split(" ", -1));
        }
        final List<String> warnings = new CopyOnWriteArrayList<>();
        final ClientListener listener = new ClientListener() {
            @Override
            public void onConfigurationWarning(final String warning) {
                warnings.add(warning);
            }
        };
        try (QuorateClient client = cluster.client(USUAL.withLogin("app", "secret"))
                .listener(listener)
                .connect()) {
            final Link link = link(A);
            link.ask(prepare(KEY, ballot(1)));
            link.ask(accept(KEY, ballot(1), AtomicStates.NEVER));
            assertEquals(0, cluster.marker(A).ledger().pending());
            long last = link.post(accept(KEY, ballot(2), nowMs - 1));
            for (int i = 1; i < 1_000; i++) {
                last = link.post(prepare(("key-" + i).getBytes(StandardCharsets.US_ASCII), oldBallot(1)));
            }
            link.listener.await(last, Link.PATIENCE_NS);
            Poll.until("a warning", () -> String.valueOf(client.ringHealth().warning())
                    .contains("quorate redis sweep"));
            Poll.until("a word on permissions", () -> warnings.toString().contains("grant +scan +del,"));

            sweep();

            Poll.until("no warning", () -> client.ringHealth().warning() == null);
        }
    }

    @Test
    void shouldFreeNothingWhenOnlyOneClockSaysSo() throws Exception {
        found(3);
        link(A).ask(accept(KEY, ballot(1), nowMs - 1));
        cluster.stop(B);
        cluster.stop(C);
        assertRefused("were not swept", this::sweep);
        assertEquals(ReplicaReply.VALUE, link(A).ask(readPair(KEY)).previous());

        cluster.restart(B);
        assertRefused(cluster.address(C), this::sweep);
        assertEquals(ReplicaReply.TOMBSTONE, link(A).ask(readPair(KEY)).previous());
    }

    @Test
    void shouldStoreNothingWhenTheOtherRecordIsNone() throws Exception {
        found(3);
        cluster.run(A, "EVAL", "redis.call('SET', 'q:k\\255atomicp', 'x')", "0");
        assertEquals(
                ReplicaListener.REFUSED,
                link(A).call(accept(KEY, ballot(1), AtomicStates.NEVER)).fate());
        assertEquals(1, cluster.run(A, "KEYS", "q:*").lines().count());
    }

    @Test
    void shouldKeepTheTombstoneWhenANewRoundHasReadTheOldValue() throws Exception {
        found(3);
        final long oldMs = nowMs - 120_000;
        final Version expired = new Version(HybridLogicalClock.of(oldMs, 2), 1);
        link(C).ask(accept(KEY, new Version(HybridLogicalClock.of(oldMs, 1), 1), AtomicStates.NEVER));
        link(A).ask(accept(KEY, expired, oldMs));
        link(B).ask(accept(KEY, expired, oldMs));
        assertEquals(ReplicaReply.VALUE, link(C).ask(prepare(KEY, ballot(1))).previous());

        new RedisSweep(RingConfig.DEFAULT, USUAL, cluster.env).withAllUpgraded().run(cluster.nodes(A), line -> {});

        assertEquals(
                ReplicaReply.TOMBSTONE, link(A).ask(prepare(KEY, ballot(1))).previous());
    }
}
