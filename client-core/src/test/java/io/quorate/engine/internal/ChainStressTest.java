package io.quorate.engine.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.OperationView;
import io.quorate.metrics.OperationKind;
import io.quorate.transport.FakeReply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Callbacks of many threads begin the next operation and cancel those of others, while most answers come inside the send. */
@Timeout(120)
class ChainStressTest {

    private static final int CALLERS = 3;
    private static final int CHAINS_PER_CALLER = 20;
    private static final int LENGTH = 300;
    private static final int NAMES = 64;
    private static final long TIMER_PAUSE_NS = 50_000;

    private final Rig rig = new Rig().silent().limits(200, 1 << 20, 16);
    private final Queue<FakePeer.Sent> soon = new ConcurrentLinkedQueue<>();
    private final AtomicLongArray names = new AtomicLongArray(NAMES);
    private final AtomicInteger seeds = new AtomicInteger();
    private final ThreadLocal<SplittableRandom> randoms =
            ThreadLocal.withInitial(() -> new SplittableRandom(seeds.incrementAndGet()));
    private final ThreadLocal<Boolean> inside = ThreadLocal.withInitial(() -> false);
    private final AtomicInteger nested = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private final AtomicBoolean stop = new AtomicBoolean();
    private final CountDownLatch chains = new CountDownLatch(CALLERS * CHAINS_PER_CALLER);

    /** One operation of a chain. */
    private final class Link implements DecisionHandler {

        private final int left;
        private final AtomicBoolean decided = new AtomicBoolean();

        Link(final int left) {
            this.left = left;
        }

        void begin() {
            final byte[] key = ("key" + random(20)).getBytes(StandardCharsets.ISO_8859_1);
            names.set(
                    random(NAMES),
                    rig.engine()
                            .begin(OperationKind.GET, key, 0, key.length, key, 0, 0, false, 40 * Rig.MS, this, this));
        }

        @Override
        public void onDecided(final OperationView view, final Object attachment) {
            nested.addAndGet(inside.get() ? 1 : 0);
            repeated.addAndGet(decided.compareAndSet(false, true) ? 0 : 1);
            inside.set(true);
            if (random(5) == 0) {
                rig.engine().cancel(names.get(random(NAMES)));
            }
            if (left > 0) {
                new Link(left - 1).begin();
            } else {
                chains.countDown();
            }
            inside.set(false);
        }
    }

    @Test
    void shouldCallEveryCallbackOnceAndNeverInsideAnother() throws InterruptedException {
        rig.start();
        for (final FakePeer peer : rig.transport.opened) {
            peer.answer = sent -> {
                if (random(100) < 85) {
                    sent.replyIfOpen(FakeReply.absent());
                } else {
                    soon.add(sent);
                }
            };
        }
        final Thread answers = new Thread(this::answer, "answers");
        final Thread timer = new Thread(this::tick, "timer");
        final List<Thread> callers = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            callers.add(new Thread(this::call, "caller-" + i));
        }
        answers.start();
        timer.start();
        callers.forEach(Thread::start);
        final boolean ended = chains.await(60, TimeUnit.SECONDS);
        stop.set(true);
        answers.join();
        timer.join();
        assertTrue(ended, chains.getCount() + " chains stand still");
        assertEquals(0, nested.get(), "callbacks inside others");
        assertEquals(0, repeated.get(), "callbacks that came twice");
        for (FakePeer.Sent sent = soon.poll(); sent != null; sent = soon.poll()) {
            sent.replyIfOpen(FakeReply.absent());
        }
        rig.assertIdle();
        rig.close();
    }

    private int random(final int bound) {
        return randoms.get().nextInt(bound);
    }

    private void call() {
        for (int i = 0; i < CHAINS_PER_CALLER; i++) {
            new Link(LENGTH).begin();
        }
    }

    private void answer() {
        while (!stop.get()) {
            final FakePeer.Sent sent = soon.poll();
            if (sent == null) {
                Thread.onSpinWait();
            } else {
                sent.replyIfOpen(FakeReply.absent());
            }
        }
    }

    private void tick() {
        while (!stop.get()) {
            rig.env.advance(Rig.MS / 10);
            LockSupport.parkNanos(TIMER_PAUSE_NS);
        }
    }
}
