package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static io.quorate.transport.redis.internal.Deployment.assertRefused;
import static io.quorate.transport.redis.internal.Deployment.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisMembers;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.version.Version;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain keys on real servers whose members change. */
@Timeout(120)
@Tag("slow")
class PlainMoveTest {
    private static final int A = 0;
    private static final int B = 1;
    private static final int C = 2;
    private static final int D = 3;
    private static final int E = 4;
    private static final int[] THREE = {A, B, C};
    private static final int[] FIVE = {A, B, C, D, E};
    private static final String[] KEYS =
            IntStream.range(0, 60).mapToObj(i -> "key-" + i).toArray(String[]::new);

    private final Deployment cluster = new Deployment(5);

    @AfterEach
    void close() {
        cluster.close();
    }

    private RedisRing ring(final long epoch, final int... members) {
        return new RedisRing(cluster.nodes(members), RingConfig.DEFAULT, false, epoch, cluster.env);
    }

    private void change(final long epoch, final int... members) throws Exception {
        cluster.init(ring(epoch, members), USUAL, members);
    }

    private void found() throws Exception {
        change(1, THREE);
        try (QuorateClient client = cluster.client(USUAL).writeQuorum(3).connect()) {
            Arrays.stream(KEYS).forEach(key -> cluster.put(client, key));
        }
    }

    private void deleteAll() {
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            Arrays.stream(KEYS).forEach(key -> cluster.delete(client, key));
        }
    }

    private long records() {
        return IntStream.of(FIVE)
                .mapToLong(server -> cluster.run(server, "KEYS", "q:*").lines().count())
                .sum();
    }

    /** Atomic keys are copied after the fence, and a server refuses to store one over a list. */
    private void interruptChangeToFive(final long epoch) {
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            Arrays.stream(KEYS, 0, 20).forEach(key -> client.atomic().put(key, "v"));
        }
        final String forEachState = "for i = 0, 19 do local key = 'q:key-' .. i .. '\\255atomics' ";
        cluster.run(E, "EVAL", forEachState + "redis.call('LPUSH', key, 1) end", "0");
        assertRefused("write the same ring again", () -> change(epoch, FIVE));
        cluster.run(E, "EVAL", forEachState + "redis.call('DEL', key) end", "0");
    }

    @Test
    void shouldKeepEachKeyOnExactlyItsReplicasWhenFullServersGetMoreMembers() throws Exception {
        found();
        IntStream.of(THREE).forEach(server -> cluster.run(server, "CONFIG", "SET", "maxmemory", "1"));

        change(2, FIVE);

        assertEquals(3L * KEYS.length, records());
        cluster.assertEveryKeyWithout(A);
    }

    /** Newer servers evict scripts when other programs send many. A flush does the same on every release. */
    @Test
    @Tag("full")
    void shouldCopyEveryKeyWhenTheNewMembersKeepDroppingTheirScripts() throws Exception {
        found();
        // Each source then takes many pages.
        IntStream.of(THREE)
                .forEach(server ->
                        cluster.run(server, "EVAL", "for i = 1, 50000 do redis.call('SET', i, i) end return 1", "0"));
        final AtomicBoolean isMoving = new AtomicBoolean(true);
        final CompletableFuture<Void> flushes = CompletableFuture.runAsync(() -> {
            while (isMoving.get()) {
                cluster.run(D, "SCRIPT", "FLUSH");
                cluster.run(E, "SCRIPT", "FLUSH");
            }
        });
        try {
            change(2, FIVE);
        } finally {
            isMoving.set(false);
            flushes.get(1, TimeUnit.MINUTES);
        }

        assertEquals(3L * KEYS.length, records());
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldBringNoDeletedKeyBackWhenFormerReplicasHaveKeptTheirCopies() throws Exception {
        found();
        cluster.runOnAll("ACL SETUSER op on >secret " + Deployment.CLIENT_RIGHTS + " +scan +strlen");
        cluster.init(ring(2, FIVE), USUAL.withLogin("op", "secret"), FIVE);
        deleteAll();

        change(3, THREE);
        cluster.assertEveryKeyWithout(A);

        assertTrue(records() > 3L * KEYS.length);
        cluster.put(KEYS);
        change(4, C, D, E);
        cluster.assertEveryKeyWithout(C);
    }

    @Test
    void shouldMoveKeysWhenAtomicKeysAreOff() throws Exception {
        found();
        cluster.dropFactsAndMarks(THREE);

        change(2, A, D, E);

        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldLoseNoWriteWhenAClientWorksDuringTheChange() throws Exception {
        found();
        final AtomicBoolean isDone = new AtomicBoolean();
        final AtomicInteger count = new AtomicInteger();
        try (QuorateClient client =
                cluster.client(USUAL).requestTimeout(Duration.ofSeconds(1)).connect()) {
            final CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                while (!isDone.get()) {
                    try {
                        cluster.put(client, "live-" + count.incrementAndGet());
                    } catch (final QuorateException e) {
                        // A put may time out while keys move, and then promises nothing.
                    }
                }
            });
            try {
                Poll.until("the client writes", () -> count.get() > 1);
                change(2, A, D, E);
            } finally {
                isDone.set(true);
            }
            writer.get(30, TimeUnit.SECONDS);
        }

        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldRefuseTheFormerRingAndFinishWhenAnInterruptedChangeIsRepeated() throws Exception {
        found();
        interruptChangeToFive(2);
        try (RedisTransport transport = RedisTransport.create(USUAL);
                QuorateClient client = cluster.client(USUAL).connect()) {
            final Link link = new Link(transport, cluster.nodes(A).get(0)).dial();
            final TestRequest late = TestRequest.delete(new byte[] {'k'}, new Version(1, 1));
            assertEquals(
                    ReplicaListener.STALE_EPOCH,
                    link.call(late.withRingEpoch(1)).fate());
            Poll.until("a warning", () -> String.valueOf(client.ringHealth().warning())
                    .contains("write it again"));

            change(2, FIVE);
            change(2, FIVE);

            assertTrue(client.get(KEYS[0]).found());
            assertEquals("v", client.atomic().get(KEYS[0]).text());
        }
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldWarnNoLongerWhenAFencedMemberHasLeft() throws Exception {
        found();
        interruptChangeToFive(2);
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            Poll.until("a warning", () -> client.ringHealth().warning() != null);

            change(3, A, B);

            assertTrue(client.get(KEYS[0]).found());
            Poll.until("no warning", () -> client.ringHealth().warning() == null);
        }
    }

    @Test
    void shouldGoBackWhenAnInterruptedChangeIsGivenUp() throws Exception {
        found();
        interruptChangeToFive(5);
        cluster.stop(D);
        cluster.stop(E);

        assertRefused("epoch above 5", () -> change(2, THREE));
        change(6, THREE);

        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldNotGoBackWhenTheOnlyMemberThatKnowsTheLaterRingIsDown() throws Exception {
        found();
        change(2, C, D, E);
        cluster.put(KEYS);
        cluster.stop(C);

        assertRefused("may know a later ring", () -> cluster.init(ring(3, THREE), USUAL, A, B));
        // An attempt that ends after its fence leaves no trace of epoch 2.
        try (Operator operator = new Operator(USUAL)) {
            new Server(operator.dial(cluster.nodes(A).get(0))).fence(3);
            new Server(operator.dial(cluster.nodes(B).get(0))).fence(3);
        }
        assertRefused("may know a later ring", () -> cluster.init(ring(3, THREE), USUAL, A, B));

        cluster.restart(C);
        change(3, THREE);
        cluster.assertEveryKeyWithout(C);
    }

    @Test
    void shouldGiveNewMembersNoVoteWhenNoFormerMemberHasTakenTheRing() throws Exception {
        assumeFalse(cluster.run(A, "INFO", "server").contains("redis_version:6"), "ACL selectors need Redis 7.0");
        found();
        final String allButTheRing = "(+set ~q:* ~quorate.[^r]*)";
        assertEquals("OK", cluster.run(A, "ACL", "SETUSER", "default", "-set", allButTheRing));

        assertRefused("write the same ring again", () -> change(2, D, E, A, B, C));

        assertEquals(0, cluster.marker(D).requireStore().epoch());
        assertEquals(0, cluster.marker(E).requireStore().epoch());
        cluster.run(A, "ACL", "SETUSER", "default", "+set");
        change(2, D, E, A, B, C);
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldAdviseOnlyEmptyingWhenAServerHasCopiesFromAnAbandonedChange() throws Exception {
        found();
        interruptChangeToFive(2);
        change(3, THREE);

        final String refusal =
                assertThrows(IOException.class, () -> change(4, FIVE)).getMessage();

        assertSays("empty directory", refusal);
        assertFalse(refusal.contains("--accept-loss"), refusal);
        cluster.restartOn(D, cluster.emptyFolder());
        cluster.restartOn(E, cluster.emptyFolder());
        change(4, FIVE);
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldWarnWhenALaterRingHasNoCurrentMember() throws Exception {
        final Logger log = Logger.getLogger(RedisRing.class.getName());
        final List<String> said = new ArrayList<>();
        log.setFilter(line -> said.add(line.getMessage()));
        try {
            change(1, THREE);
            change(2, THREE);
            assertEquals(List.of(), said);

            change(3, D, E);
        } finally {
            log.setFilter(null);
        }

        assertSays("one current member must stay", said.toString());
    }

    @Test
    void shouldFinishTheChangeBeforeARebuildWhenAServerIsLostMeanwhile() throws Exception {
        found();
        interruptChangeToFive(2);
        cluster.run(C, "FLUSHALL");

        assertRefused("to the servers that have not lost their data", cluster::rebuild);
        cluster.init(ring(2, FIVE), USUAL, A, B, D, E);
        assertSays("has its vote again", cluster.rebuild());

        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldServeAgainWhenTooManyServersAreLostDuringAChangeAndLossIsAccepted() throws Exception {
        found();
        interruptChangeToFive(5);
        cluster.run(B, "FLUSHALL");
        cluster.run(C, "FLUSHALL");

        cluster.rebuildAcceptingLoss();

        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldKeepServingWhenAMemberHasNoRoomForItsKeys() throws Exception {
        change(1, FIVE);
        cluster.put(KEYS);
        cluster.run(A, "CONFIG", "SET", "maxmemory", "1");

        assertRefused("raise maxmemory", () -> change(2, THREE));
        cluster.assertEveryKey();

        cluster.run(A, "CONFIG", "SET", "maxmemory", "0");
        change(2, THREE);
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldChangeNothingWhenTooFewFormerOrNewReplicasTakePart() throws Exception {
        cluster.init(ring(1, THREE).withWriteQuorum(1), USUAL, THREE);
        cluster.put(KEYS);
        assertRefused("2 of their 3 new replicas", () -> cluster.init(ring(2, A, D, E), USUAL, A));
        cluster.stop(C);
        assertRefused("3 of their 3 former replicas", () -> change(2, A, B, D));
        assertEquals("0", cluster.run(D, "DBSIZE"));
        cluster.assertEveryKey();
    }

    @Test
    void shouldFillNewMembersWhenEachGetsTheRingInACallOfItsOwn() throws Exception {
        found();
        cluster.init(ring(2, FIVE), USUAL, THREE);
        cluster.init(ring(2, FIVE), USUAL, D);
        cluster.stop(A);
        cluster.stop(B);
        assertRefused("2 of their 3 former replicas", () -> cluster.init(ring(2, FIVE), USUAL, E));
        cluster.restart(B);

        cluster.init(ring(2, FIVE), USUAL, E);

        cluster.assertEveryKey();
    }

    @Test
    void shouldFillAMemberWhenItGetsTheRingLate() throws Exception {
        change(1, FIVE);
        cluster.put(KEYS);
        cluster.stop(C);
        cluster.init(ring(2, THREE), USUAL, A, B);
        cluster.restart(C);

        change(2, THREE);

        assertEquals(KEYS.length, cluster.run(C, "KEYS", "q:*").lines().count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFinishOrUndoAChangeWhenItHasEndedEarly(final boolean finishes) throws Exception {
        found();
        interruptChangeToFive(2);
        final List<NodeDescriptor> joining = cluster.nodes(D, E);

        final String said = changeMembers(new RedisMembers.Change(
                finishes ? joining : List.of(), finishes ? List.of() : joining, List.of(), false));

        assertTrue(said.startsWith(finishes ? "epoch 2" : "epoch 3"), said);
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldReuseNoEpochUnaskedWhenAFormerMemberCannotTellHowFarAChangeGot() throws Exception {
        found();
        interruptChangeToFive(2);
        cluster.run(C, "FLUSHALL");

        assertThrows(
                IllegalArgumentException.class,
                () -> changeMembers(new RedisMembers.Change(List.of(), cluster.nodes(C), List.of(), false)));
        changeMembers(new RedisMembers.Change(cluster.nodes(D, E), List.of(), cluster.nodes(C), true));

        cluster.assertEveryKeyWithout(C);
    }

    private String changeMembers(final RedisMembers.Change change) throws Exception {
        final List<String> lines = new ArrayList<>();
        new RedisMembers(null, RedisDurability.CHECKED, USUAL, cluster.env)
                .change(cluster.nodes(D, A), change, lines::add);
        return lines.get(lines.size() - 1);
    }
}
