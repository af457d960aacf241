package io.quorate.engine.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.SendWindows;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.internal.ClientMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Callbacks that their caller cannot run go to the timer, and after that has stopped, to a thread of their own. */
@Timeout(60)
class LeftOverWorkTest {
    private static final int CALLBACKS = 2_000;

    private final ManualEnv env = new ManualEnv();
    private final ClientMetrics metrics = new ClientMetrics(null);
    private final Shards shards = new Shards(
            List.of(),
            new SlotPool<>(1),
            new AdmissionGate(1, 1, env),
            new SendWindows(() -> 1, new AdaptiveLimit.Settings(1, false), 0).of(SizeClass.SMALL),
            1,
            env,
            metrics,
            new GuardedListener(ClientListener.NONE, metrics));
    private final CountDownLatch left = new CountDownLatch(CALLBACKS);
    private final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();

    @BeforeEach
    void startTimer() {
        env.start(() -> shards.onTimer(env.nowNs()));
    }

    @AfterEach
    void releaseThreads() {
        mayGoOn.complete(null);
    }

    /** So it is when the thread that closes is interrupted, or a callback blocks the timer thread. */
    @Test
    void shouldRunEachCallbackOnceAndAloneWhenTheTimerOutlastsTheClose() throws InterruptedException {
        final CountDownLatch timerIsAtWork = new CountDownLatch(1);
        final AtomicInteger runs = new AtomicInteger();
        final Thread timer = new Thread(env::wake, "timer");
        final Runnable callback = () -> {
            runs.incrementAndGet();
            if (Thread.currentThread() == timer) {
                timerIsAtWork.countDown();
                mayGoOn.join();
            }
        };
        shards.run(() -> chain(CALLBACKS, callback));
        timer.start();
        timerIsAtWork.await();
        final int before = runs.get();

        shards.close();
        shards.onTimerStopped();

        assertEquals(before, runs.get(), "a callback ran beside that of the timer");
        mayGoOn.complete(null);
        assertTrue(left.await(30, TimeUnit.SECONDS), () -> left.getCount() + " were lost");
        timer.join();
        assertEquals(CALLBACKS, runs.get());
    }

    @Test
    void shouldLeaveACallbackToTheTimerWhenEveryShardHasAnOwner() throws InterruptedException {
        final List<Thread> owners = new ArrayList<>();
        for (int i = 0; i < Correlation.MAX_SHARDS / 2; i++) {
            final CountDownLatch owns = new CountDownLatch(1);
            owners.add(new Thread(() -> shards.run(() -> {
                owns.countDown();
                mayGoOn.join();
            })));
            owners.get(i).start();
            owns.await();
        }
        final AtomicInteger runs = new AtomicInteger();

        shards.run(runs::incrementAndGet);

        mayGoOn.complete(null);
        for (final Thread owner : owners) {
            owner.join();
        }
        assertEquals(0, runs.get(), "a caller ran the callback of another");
        env.advance(ManualEnv.MS);
        assertEquals(1, runs.get());
    }

    /** The next link is queued first, so that there is work for a second thread to take. */
    private void chain(final int length, final Runnable callback) {
        if (length > 1) {
            shards.run(() -> chain(length - 1, callback));
        }
        callback.run();
        left.countDown();
    }
}
