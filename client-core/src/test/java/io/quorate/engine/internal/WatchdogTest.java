package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static io.quorate.error.Outcome.INDETERMINATE;
import static io.quorate.error.Outcome.NOT_APPLIED;
import static io.quorate.transport.FakeReply.absent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.observe.GuardedTrace;
import io.quorate.engine.internal.slot.StuckShards;
import io.quorate.error.ClientClosedException;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.ring.RingState;
import io.quorate.transport.Capabilities;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A callback blocks the owner of a shard. The test runs the watchdog's checks, and moves the time. */
@Timeout(60)
class WatchdogTest {
    private static final byte[] BYTES = KEY.getBytes(StandardCharsets.UTF_8);
    private static final long TIMEOUT_NS = 2_000 * MS;

    private final Rig rig = new Rig().reliable();
    private final CompletableFuture<Void> isBlocked = new CompletableFuture<>();
    private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    private final BlockingQueue<Optional<QuorateException>> answers = new LinkedBlockingQueue<>();
    private Thread owner;

    @AfterEach
    void checkThatNothingIsLeft() throws InterruptedException {
        letOwnerReturn();
        rig.close();
        assertEquals(List.of(), List.copyOf(answers), "a second answer");
    }

    @Test
    void shouldEndAWriteInDoubtAtItsDeadlineWhenItWasSent() throws InterruptedException {
        rig.start();
        blockOwner(this::put, () -> {});
        check(3);
        assertEquals(1, rig.gauges().inFlight(), "before its deadline");

        final QuorateException error = errorAtDeadline();

        assertEquals(INDETERMINATE, error.outcome());
        assertEquals(rig.replicas(KEY).get(0).next().timestamp, error.version().timestamp());
        assertTrue(error.getMessage().contains("thread owner is stuck"), error.getMessage());
        assertEquals(0, rig.gauges().inFlight());
        letOwnerReturn();
        assertEquals(1, rig.count(Counter.FAILED_DEADLINE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTellWhetherItsWritesWereSentWhenABatchIsOverdue(final boolean isSent) throws InterruptedException {
        rig.start();
        final Runnable batch = () -> rig.engine().beginChunk(new TwoDeletes(), TIMEOUT_NS);
        blockOwner(isSent ? batch : () -> {}, isSent ? () -> {} : batch);

        assertEquals(isSent ? INDETERMINATE : NOT_APPLIED, errorAtDeadline().outcome());
        assertEquals(isSent, answers.take().orElseThrow().version() != null);
        assertEquals(0, rig.gauges().inFlight());
        letOwnerReturn();
        assertEquals(isSent ? 2 : 0, rig.replicas(KEY).get(0).pending.size());
    }

    @Test
    void shouldNeverSendAWriteWhenItWasCalledNotApplied() throws InterruptedException {
        rig.start();
        blockOwner(() -> {}, this::put);

        assertEquals(NOT_APPLIED, errorAtDeadline().outcome());

        letOwnerReturn();
        assertTrue(rig.replicas(KEY).get(0).pending.isEmpty());
    }

    @Test
    void shouldNeverStoreWhenALinearizablePutIsCancelledWhileItReads() throws InterruptedException {
        final RingState ring = rig.linearizableState(1, "a:1", "b:1", "c:1");
        rig.linearizable()
                .peers(peer -> {
                    peer.capabilities = Capabilities.QUORATE_NODE;
                    peer.ring = ring;
                })
                .start();
        final AtomicLong id = new AtomicLong();
        blockOwner(() -> id.set(put()), () -> {});
        answerFromTwo();

        rig.engine().cancelNow(id.get());

        assertEquals(NOT_APPLIED, answers.remove().orElseThrow().outcome());
        letOwnerReturn();
        assertTrue(rig.replicas(KEY).get(0).pending.isEmpty());
    }

    @Test
    void shouldLeaveAResumedWriteInDoubtWhenItWasNotSent() throws InterruptedException {
        rig.start();
        final Version version = new Version(7, 8);
        blockOwner(() -> {}, () -> rig.engine()
                .resume(OperationKind.PUT, BYTES, BYTES, version, TIMEOUT_NS, this::answer, this));

        final QuorateException error = errorAtDeadline();

        assertEquals(INDETERMINATE, error.outcome());
        assertEquals(version, error.version());
    }

    @Test
    void shouldDeliverARefusalWhenItWaitsBehindTheCallback() throws InterruptedException {
        rig.start();
        blockOwner(() -> {}, () -> rig.engine().getConfirmed(Rig.NOTHING, TIMEOUT_NS, this::answer, this));
        check(3);
        assertInstanceOf(ValidationException.class, answers.take().orElseThrow());
    }

    @Test
    void shouldFailCallsBeforeTheirDeadlineWhenTheClientCloses() throws InterruptedException {
        rig.start();
        blockOwner(this::put, () -> {});
        rig.engine().shards().close();
        check(3);
        assertInstanceOf(ClientClosedException.class, answers.take().orElseThrow());
    }

    @Test
    void shouldShowInHealthAndGaugeWhenAThreadIsStuckForASecond() throws InterruptedException {
        rig.start();
        blockOwner(() -> {}, () -> {});
        check(10);
        assertTrue(rig.engine().ringHealth().healthy());

        check(1);
        assertEquals(1, rig.gauges().stuckThreads());
        assertFalse(rig.engine().ringHealth().healthy());
        assertTrue(rig.engine().ringHealth().problem().startsWith("thread owner is stuck"));

        letOwnerReturn();
        check(1);
        assertEquals(0, rig.gauges().stuckThreads());
        assertTrue(rig.engine().ringHealth().healthy());
    }

    @Test
    void shouldLogOnceWhenAThreadStaysStuck() {
        rig.start();
        blockOwner(() -> {}, () -> {});
        final StuckThreads report = new StuckThreads();
        final List<Runnable> lines = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            check(1);
            report.update(rig.engine().shards().stuck().watches(), lines::add);
        }
        assertEquals(1, lines.size());
    }

    @Test
    void shouldBlameUserCodeOnlyWhenTheThreadIsNotRunnable() {
        rig.start();
        blockOwner(() -> {}, () -> {});

        final String ofRunnable = StuckShards.describe(Thread.currentThread());
        assertTrue(ofRunnable.contains("lacks CPU") && !ofRunnable.contains("callback"), ofRunnable);
        assertTrue(StuckShards.describe(owner).contains("callback"));
    }

    private long put() {
        return rig.engine()
                .begin(OperationKind.PUT, BYTES, 0, BYTES.length, BYTES, 0, 1, false, TIMEOUT_NS, this::answer, this);
    }

    private void answer(final OperationView view, final Object unused) {
        answers.add(Optional.ofNullable(view.error()));
    }

    private void blockOwner(final Runnable before, final Runnable inCallback) {
        rig.engine()
                .getConfirmed(
                        BYTES,
                        TIMEOUT_NS,
                        (view, unused) -> {
                            inCallback.run();
                            isBlocked.complete(null);
                            mayReturn.join();
                        },
                        this);
        before.run();
        owner = new Thread(this::answerFromTwo, "owner");
        owner.start();
        isBlocked.join();
        while (owner.getState() != Thread.State.WAITING
                && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
    }

    private void answerFromTwo() {
        rig.replicas(KEY).subList(0, 2).forEach(peer -> peer.next().reply(absent()));
    }

    private QuorateException errorAtDeadline() throws InterruptedException {
        rig.env.advance(TIMEOUT_NS);
        check(3);
        return answers.take().orElseThrow();
    }

    private void check(final int times) {
        for (int i = 0; i < times; i++) {
            rig.engine().watchdog().check(100 * MS);
        }
    }

    private void letOwnerReturn() throws InterruptedException {
        mayReturn.complete(null);
        owner.join();
    }

    private final class TwoDeletes implements Chunk {

        @Override
        public OperationKind kind() {
            return OperationKind.DELETE;
        }

        @Override
        public boolean wantsPrevious() {
            return false;
        }

        @Override
        public boolean mayStartWhileClosing() {
            return false;
        }

        @Override
        public GuardedTrace beginTrace() {
            return null;
        }

        @Override
        public boolean hasBlockedCaller() {
            return false;
        }

        @Override
        public int offeredCount() {
            return 2;
        }

        @Override
        public int offeredBytes() {
            return 2 * BYTES.length;
        }

        @Override
        public byte[] key(final int position) {
            return BYTES;
        }

        @Override
        public byte[] value(final int position) {
            return Rig.NOTHING;
        }

        @Override
        public Successor newSuccessor(final int position) {
            throw new AssertionError("a second answer");
        }

        @Override
        public void onTaken(final int count) {}

        @Override
        public void onDecided(final int position, final OperationView view) {
            answer(view, this);
        }

        @Override
        public void onEnd(final Throwable fault) {}
    }
}
