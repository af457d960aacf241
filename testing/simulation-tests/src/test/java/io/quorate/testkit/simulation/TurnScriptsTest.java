package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.quorum.internal.atomic.Ballots;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One replica's queue, with a disk and a timer that the test drives. */
final class TurnScriptsTest {
    private static final byte[] NONE = {};
    private static final long LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private final FakeEnv env = new FakeEnv();
    private final long firstTimestamp = HybridLogicalClock.of(env.wallMs(), 0);
    private final Disk disk = new Disk(new MemoryEngine(env));
    private final StorageNode node =
            new StorageNode(NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), disk, env);
    private final List<Runnable> timers = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private byte[] key = {'k'};

    /** Keeps stores in order, and reads in none. */
    private static final class Disk extends ForwardingEngine {
        final Queue<Runnable> stores = new ArrayDeque<>();
        final List<Runnable> reads = new ArrayList<>();
        boolean delaysStores;
        boolean delaysReads;
        boolean isFullOnce;

        Disk(final MemoryEngine memory) {
            super(memory);
        }

        @Override
        public boolean syncsInOrder() {
            return true;
        }

        @Override
        public void store(final ReplicaRequest request, final NodeReply reply) {
            stores.add(() -> {
                if (isFullOnce) {
                    isFullOnce = false;
                    reply.failAsFull(ReplicaListener.CODE_OVERLOADED, "full");
                } else {
                    super.store(request, reply);
                }
            });
            if (!delaysStores) {
                sync();
            }
        }

        @Override
        public void read(final ReplicaRequest request, final NodeReply reply) {
            if (delaysReads) {
                reads.add(() -> super.read(request, reply));
            } else {
                super.read(request, reply);
            }
        }

        void sync() {
            for (int count = stores.size(); count > 0; count--) {
                stores.remove().run();
            }
        }
    }

    private static final class Call implements ReplySink {
        final TestRequest request;
        TestReply reply;
        int ends;

        Call(final TestRequest request) {
            this.request = request;
        }

        @Override
        public void onReply(final NodeReply answer) {
            reply = TestReply.copyOf(answer);
            ends++;
        }

        @Override
        public void onFailure(final NodeReply answer, final int fate, final int code, final String detail) {
            ends++;
        }

        boolean has(final int mark) {
            return reply != null && (TurnFields.marksOf(reply) & mark) != 0;
        }

        Version promise() {
            return new Version(reply.timestamp(), reply.writerId());
        }

        Version state() {
            return new Version(reply.previousTimestamp(), reply.previousWriterId());
        }

        boolean isPromised() {
            return request.kind() == ReplicaRequest.QUEUED_PREPARE
                    ? has(TurnFields.PROMISED)
                    : request.kind() == ReplicaRequest.PREPARE
                            && reply != null
                            && promise().equals(request.version());
        }

        /** The state that a client would count this answer for. */
        Version vote() {
            if (reply == null
                    || (request.kind() != ReplicaRequest.ACCEPT && request.kind() != ReplicaRequest.READ_PAIR)) {
                return Version.NONE;
            }
            final Version asked = request.kind() == ReplicaRequest.ACCEPT ? request.version() : state();
            return promise().compareTo(asked) <= 0 && state().compareTo(asked) >= 0 ? asked : Version.NONE;
        }
    }

    TurnScriptsTest() {
        node.holdRequests((delayNs, task) -> timers.add(task));
    }

    @Test
    void shouldServeTheLowestBallotWhenATurnEnds() {
        queue(1);
        final Call third = queue(3);
        final Call second = queue(2);
        assertEquals(0, second.ends + third.ends);

        assertEquals(step(1), accept(1).vote());

        assertTrue(second.isPromised());
        assertEquals(step(1), second.state());
        assertEquals(ballot(3).timestamp(), second.reply.timestamp(), "the end of the queue");
        assertEquals(0, third.ends);
    }

    @Test
    void shouldAnswerAtOnceWhenAWaiterIsOutbid() {
        queue(2);

        final Call lower = queue(1);

        assertEquals(1, lower.ends);
        assertFalse(lower.isPromised());
    }

    @Test
    void shouldEndATurnWhenAHigherAcceptComes() {
        queue(1);
        final Call next = queue(3);

        accept(2);

        assertTrue(next.isPromised());
    }

    @Test
    void shouldEndATurnWhenItsClientPreparesAnew() {
        queue(1);
        final Call next = queue(2);

        ask(TestRequest.of(
                ReplicaRequest.QUEUED_PREPARE,
                key,
                NONE,
                new Version(ballot(3).timestamp(), ballot(1).writerId())));

        assertTrue(next.isPromised());
    }

    @Test
    void shouldKeepItsOrderWhenANewcomerPrepares() {
        queue(1);
        final Call next = queue(2);

        assertFalse(prepare(3, ReplicaRequest.FLAG_TAKES_TURNS).isPromised());

        assertEquals(step(1), accept(1).vote());
        assertTrue(next.isPromised());
    }

    @Test
    void shouldCloseForASecondWhenAWriterDoesNotQueue() {
        queue(1);
        accept(1);
        queue(2);
        final Call waiter = queue(3);

        assertTrue(prepare(4, 0).isPromised());

        assertTrue(waiter.has(TurnFields.CLOSED));
        assertTrue(queue(5).has(TurnFields.CLOSED));
        assertEquals(ballot(4), read().promise());
        pass(TurnFields.CLOSED_NS);
        assertTrue(queue(6).isPromised());
    }

    @Test
    void shouldRepeatAVoteOnlyWhenTheRingIsTheSame() {
        queue(1);
        queue(2);
        final TestRequest accept = accept(1).request;

        assertEquals(step(1), read().vote());
        assertEquals(step(1), ask(accept).vote());
        assertEquals(
                ballot(2), ask(accept.withRingEpoch(node.ringState().epoch())).promise());
    }

    @Test
    void shouldShowARoundToGetsWhenItsTurnHasEndedWithoutAnAccept() {
        queue(1);
        queue(2);
        final TestRequest writeBack = accept(1).request;

        pass(LIMIT_NS);
        assertEquals(ballot(2), read().promise());
        assertEquals(ballot(2), ask(writeBack).promise());

        queue(3);
        queue(4);
        assertEquals(ballot(3), read().promise(), "this turn may adopt the abandoned write");

        accept(3);
        assertEquals(step(3), read().vote());
    }

    @Test
    void shouldShowARoundToGetsWhenItsClientHasNotQueued() {
        queue(1);
        accept(1);
        prepare(2, 0);
        pass(TurnFields.CLOSED_NS / 2);
        assertTrue(queue(3).has(TurnFields.CLOSED));
        pass(TurnFields.CLOSED_NS / 2);

        assertTrue(queue(3).isPromised());
        assertEquals(ballot(3), read().promise());
    }

    @Test
    void shouldNeedOneSyncWhenATurnFollowsAnother() {
        queue(1);
        final Call next = queue(2);
        disk.delaysStores = true;
        final Call accept = accept(1);

        disk.sync();

        assertEquals(step(1), accept.vote());
        assertTrue(next.isPromised());
    }

    @Test
    void shouldAnswerAllWhenTheQueueIsFullOrTheNodeStops() {
        IntStream.rangeClosed(1, 1_025).forEach(this::queue);
        assertTrue(queue(2_000).has(TurnFields.FULL));

        node.close();

        calls.forEach(call -> assertEquals(1, call.ends));
    }

    @Test
    void shouldNotVoteWhenAFullDiskPutsTheAcceptBehindTheNextPromise() {
        accept(1);
        queue(2);
        final Call next = queue(3);
        disk.delaysStores = true;
        disk.isFullOnce = true;
        // A delete may use the reserve.
        final Call delete =
                ask(TestRequest.of(ReplicaRequest.ACCEPT, key, NONE, step(2)).withFlags(ReplicaRequest.FLAG_TOMBSTONE));

        disk.sync();
        disk.sync();

        assertEquals(step(1), next.state());
        assertEquals(step(2), delete.state());
        assertEquals(Version.NONE, delete.vote());
    }

    /** That is all that consensus needs of a replica. */
    @Test
    void shouldShowEveryVoteToHigherPreparesWhenEventsComeInAnyOrder() {
        for (int seed = 0; seed < Integer.getInteger("quorate.turn.seeds", 3_000); seed++) {
            play(seed);
            for (final Call voter : calls) {
                assertEquals(1, voter.ends, "seed " + seed);
                for (final Call prepare : calls) {
                    final boolean isHigher = prepare.isPromised()
                            && prepare.request.timestamp() > voter.vote().timestamp();
                    assertTrue(!isHigher || prepare.state().compareTo(voter.vote()) >= 0, "seed " + seed);
                }
            }
        }
    }

    private void play(final int seed) {
        final SeededRandom random = new SeededRandom(seed);
        key = ("key-" + seed).getBytes(StandardCharsets.US_ASCII);
        calls.clear();
        disk.delaysStores = true;
        disk.delaysReads = random.chance(0.5);
        for (int event = 0; event < 40; event++) {
            final int rank = 1 + random.below(3) + event / 10;
            switch (random.below(12)) {
                case 0, 1, 2 -> queue(rank);
                case 3, 4 -> accept(rank);
                case 5 -> read();
                case 6 -> prepare(rank, random.chance(0.8) ? ReplicaRequest.FLAG_TAKES_TURNS : 0);
                case 7 -> pass(random.chance(0.5) ? LIMIT_NS : TurnFields.CLOSED_NS);
                case 8 -> ask(TestRequest.of(ReplicaRequest.WITHDRAW, key, NONE, ballot(rank)));
                default -> runDisk(random);
            }
        }
        for (int round = 0; round < 1_000 && calls.stream().anyMatch(call -> call.ends == 0); round++) {
            runDisk(random);
            pass(LIMIT_NS);
        }
    }

    private void runDisk(final SeededRandom random) {
        disk.isFullOnce = random.chance(0.2);
        if (!disk.stores.isEmpty()) {
            disk.stores.remove().run();
        }
        while (!disk.reads.isEmpty() && random.chance(0.7)) {
            disk.reads.remove(random.below(disk.reads.size())).run();
        }
    }

    /** Some timers run early, which the queue has to bear. */
    private void pass(final long ns) {
        env.advanceNs(ns);
        final List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    private Version ballot(final int rank) {
        return Ballots.of(firstTimestamp + rank, (long) rank << Short.SIZE);
    }

    private Version step(final int rank) {
        return AtomicStates.afterExpiry(ballot(rank));
    }

    private Call queue(final int rank) {
        return ask(TestRequest.of(
                ReplicaRequest.QUEUED_PREPARE,
                key,
                NONE,
                new Version(
                        ballot(rank).timestamp(),
                        TurnFields.withTurnLimit(ballot(rank).writerId(), LIMIT_NS))));
    }

    private Call prepare(final int rank, final int flags) {
        return ask(
                TestRequest.of(ReplicaRequest.PREPARE, key, NONE, ballot(rank)).withFlags(flags));
    }

    private Call accept(final int rank) {
        final Envelope state = new Envelope(
                new Entry(key, step(rank), AtomicStates.NEVER),
                new Lineage(List.of(), Version.NONE),
                AtomicStates.NEVER);
        return ask(TestRequest.of(ReplicaRequest.ACCEPT, key, state.encode(), step(rank)));
    }

    private Call read() {
        return ask(TestRequest.of(ReplicaRequest.READ_PAIR, key, NONE, Version.NONE));
    }

    private Call ask(final TestRequest request) {
        final Call call = new Call(request);
        calls.add(call);
        node.handle(request, new NodeReply(), call);
        return call;
    }
}
