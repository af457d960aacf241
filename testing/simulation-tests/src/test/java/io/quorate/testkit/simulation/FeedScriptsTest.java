package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.quorum.internal.atomic.Ballots;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.FeedFields;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One node's change feed, with a timer that the test drives. */
final class FeedScriptsTest {
    private static final byte[] PREFIX = {'k'};
    private static final byte[] KEY = {'k', '1'};
    private static final FeedFields.Terms ALL = new FeedFields.Terms(100, FeedFields.WHOLE_PREFIX, new long[0]);

    private final FakeEnv env = new FakeEnv();
    private final Version version = Ballots.of(HybridLogicalClock.of(env.wallMs(), 0), 1 << 20);
    private final List<Runnable> timers = new ArrayList<>();
    private final List<Runnable> stalled = new ArrayList<>();
    private boolean stalls;
    private long position;

    private final StorageNode node = new StorageNode(
            NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))),
            new ForwardingEngine(new MemoryEngine(env)) {
                @Override
                public void store(final ReplicaRequest request, final NodeReply reply) {
                    if (stalls) {
                        stalled.add(() -> super.store(request, reply));
                    } else {
                        super.store(request, reply);
                    }
                }
            },
            env);

    FeedScriptsTest() {
        node.holdRequests((delayNs, task) -> timers.add(task));
    }

    @Test
    void shouldTellOfEveryAcknowledgementButNoPromiseWhenAPrefixIsFollowed() {
        assertTrue(FeedFields.isGap(next(ALL)));
        for (final TestRequest write : List.of(
                TestRequest.store(KEY, KEY, version),
                TestRequest.repair(KEY, KEY, version),
                TestRequest.of(ReplicaRequest.ACCEPT, KEY, KEY, version))) {
            ask(write);
            assertEquals(FeedFields.NOTICE_BYTES, next(ALL).valueLength());
        }
        Nodes.partsOf(node)
                .forget(new PeerEntry(KEY, false, version.timestamp(), version.writerId(), new byte[0]), new End());
        assertEquals(FeedFields.NOTICE_BYTES, next(ALL).valueLength());

        ask(TestRequest.of(ReplicaRequest.PREPARE, KEY, new byte[0], version));
        ask(TestRequest.repair(AtomicNames.promiseOf(KEY), KEY, version));
        ask(TestRequest.store(new byte[] {'x'}, KEY, version));

        assertEquals(0, next(ALL).valueLength());
    }

    @Test
    void shouldRepeatNoticesWhenAnAnswerIsLost() {
        next(ALL);
        ask(TestRequest.store(KEY, KEY, version));
        ask(question(1, PREFIX, ALL));

        assertEquals(FeedFields.NOTICE_BYTES, next(ALL).valueLength());
    }

    @Test
    void shouldTellOfAGapWhenAWriteBeganBeforeTheFirstSubscriber() {
        stalls = true;
        ask(TestRequest.store(KEY, KEY, version));
        next(ALL);

        stalled.forEach(Runnable::run);

        assertTrue(FeedFields.isGap(next(ALL)));
    }

    @Test
    void shouldNotAnswerWhenAnAcceptIsUnderWay() {
        next(ALL);
        stalls = true;
        ask(TestRequest.of(ReplicaRequest.ACCEPT, KEY, KEY, version));
        final End end = ask(question(1, PREFIX, ALL));
        pass(200);
        assertNull(end.reply);

        stalled.forEach(Runnable::run);

        assertEquals(FeedFields.NOTICE_BYTES, end.reply.valueLength());
    }

    @Test
    void shouldTellOfAGapWhenAClientFallsBehind() {
        next(ALL);

        IntStream.rangeClosed(0, FeedFields.MAX_NOTICES)
                .forEach(key -> ask(TestRequest.store(("k" + key).getBytes(StandardCharsets.US_ASCII), KEY, version)));

        assertTrue(FeedFields.isGap(next(ALL)));
        assertFalse(FeedFields.isGap(next(ALL)));
    }

    @Test
    void shouldTellNothingWhenAKeyIsOutsideThePrefix() {
        final byte[] secret = {'s'};
        final FeedFields.Terms listed =
                new FeedFields.Terms(100, 1, new long[] {FeedFields.keyId(secret, 0, 1, false)});
        next(listed);

        ask(TestRequest.store(secret, KEY, version));

        assertEquals(0, next(listed).valueLength());
        assertNull(ask(question(1, secret, listed)).reply, "another client's subscription");
    }

    @Test
    void shouldFailAQuestionWhenTheRingChangesDuringItsHold() {
        next(ALL);
        final End end =
                ask(question(1, PREFIX, ALL).withRingEpoch(node.ringState().epoch()));

        node.updateRing(node.config().withEpoch(node.ringState().epoch() + 1).ringState(0));
        pass(100);

        assertNotNull(end.failure);
    }

    @Test
    void shouldRefuseASubscriptionUntilOthersLapseWhenTheLimitIsReached() {
        IntStream.range(0, 8_192).forEach(id -> assertNotNull(ask(question(id, PREFIX, ALL)).reply));

        assertTrue(ask(question(-1, PREFIX, ALL)).failure.contains("limit of 8192 subscriptions"));
        pass(5_000);
        assertNotNull(ask(question(-1, PREFIX, ALL)).reply);
    }

    @Test
    void shouldAnswerOrRefuseWhenTermsAreRandom() {
        for (int seed = 0; seed < 2_000; seed++) {
            final Random random = new Random(seed);
            final FeedFields.Terms terms = new FeedFields.Terms(
                    random.nextInt(1_200) - 100,
                    random.nextInt(4) - 1,
                    random.longs(random.nextInt(3)).toArray());
            final byte[] whole = terms.after(new byte[0]).array();
            final TestRequest request = TestRequest.of(
                    ReplicaRequest.CHANGES,
                    PREFIX,
                    Arrays.copyOf(whole, random.nextBoolean() ? whole.length : random.nextInt(30)),
                    new Version(0, seed));
            final FeedFields.Terms read = FeedFields.Terms.of(request);

            assertEquals(read == null, ask(request).failure != null, "seed " + seed);
            assertTrue(read == null || Arrays.equals(read.after(new byte[0]).array(), request.value()), "seed " + seed);
        }
    }

    private TestReply next(final FeedFields.Terms terms) {
        final End end = ask(question(1, PREFIX, terms));
        pass(terms.holdMs());
        position = end.reply.timestamp();
        return end.reply;
    }

    private void pass(final long ms) {
        env.advance(Duration.ofMillis(ms));
        final List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    private TestRequest question(final long id, final byte[] prefix, final FeedFields.Terms terms) {
        return TestRequest.of(
                ReplicaRequest.CHANGES, prefix, terms.after(new byte[0]).array(), new Version(position, id));
    }

    private End ask(final TestRequest request) {
        final End end = new End();
        node.handle(request, new NodeReply(), end);
        return end;
    }

    private static final class End implements ReplySink {
        TestReply reply;
        String failure;

        @Override
        public void onReply(final NodeReply answer) {
            reply = TestReply.copyOf(answer);
        }

        @Override
        public void onFailure(final NodeReply answer, final int fate, final int code, final String detail) {
            failure = detail;
        }
    }
}
