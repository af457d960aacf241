package io.quorate.testkit.contract.target;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import io.quorate.testkit.contract.internal.TargetCaller;
import io.quorate.testkit.internal.Poll;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Keeps operations in flight, puts and gets in turn, and sees to it that each ends once, in time, and in a way that a target may report.
 *
 * <p><b>Threads.</b> One thread begins operations; the test's own calls these methods.
 */
final class ContractLoad {

    private static final int IN_FLIGHT = 16;
    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(180);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MAX_FAULTS = 10;

    private final List<Lane> lanes = new ArrayList<>();
    private final BlockingQueue<Lane> idle = new LinkedBlockingQueue<>();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private final AtomicLong successes = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final long longestNs;
    private final Thread thread = new Thread(this::run, "contract-load");
    private volatile boolean stopped;

    ContractLoad(final Target target, final Duration timeout) {
        this.longestNs = timeout.plus(TargetCaller.MARGIN).toNanos();
        for (int i = 0; i < IN_FLIGHT; i++) {
            lanes.add(new Lane(target, i));
        }
        idle.addAll(lanes);
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            while (!stopped) {
                final Lane lane = idle.poll(PAUSE_NS, TimeUnit.NANOSECONDS);
                if (lane != null) {
                    if (lane.hasFailed) {
                        // What cannot be sent ends at once: without a pause this would be all that the machine does.
                        LockSupport.parkNanos(PAUSE_NS);
                    }
                    lane.next();
                }
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final RuntimeException e) {
            fault("a begin has thrown " + e);
        }
    }

    /** Waits until operations succeed that have begun from now on. */
    void awaitSuccesses() {
        await(successes, "no operation succeeds");
    }

    /** Waits until operations fail that have begun from now on. */
    void awaitFailures() {
        await(failures, "no operation fails");
    }

    private void await(final AtomicLong count, final String problem) {
        // As many as are in flight may have begun before.
        final long enough = count.get() + 2 * IN_FLIGHT;
        assertTrue(
                Poll.within(Duration.ofNanos(RECOVERY_NS), () -> count.get() >= enough), () -> problem + "; " + this);
    }

    /** Begins nothing more, waits for what is in flight, and checks all. */
    void end() throws InterruptedException {
        stopped = true;
        thread.join(TimeUnit.NANOSECONDS.toMillis(longestNs));
        assertTrue(!thread.isAlive(), "a begin blocks");
        assertTrue(
                Poll.within(Duration.ofNanos(longestNs), () -> lanes.stream().noneMatch(lane -> lane.underWay.get())),
                () -> "an operation does not end; " + this);
        assertEquals(List.of(), List.copyOf(faults));
    }

    private void fault(final String fault) {
        if (faults.size() < MAX_FAULTS) {
            faults.add(fault);
        }
    }

    @Override
    public String toString() {
        return successes + " operations succeeded, " + failures + " failed, faults " + faults;
    }

    /** One operation after the other. */
    private final class Lane implements Target.Completion {

        private final Target.Call call;
        private final byte[] key;
        private final AtomicBoolean underWay = new AtomicBoolean();
        private boolean isPut;
        private volatile boolean hasFailed;
        private volatile long beganNs;

        Lane(final Target target, final int number) {
            this.key = ("contract-load-" + number).getBytes(StandardCharsets.US_ASCII);
            this.call = target.newCall(this);
        }

        void next() {
            isPut = !isPut;
            beganNs = System.nanoTime();
            underWay.set(true);
            if (isPut) {
                call.put(key, key, key.length);
            } else {
                call.get(key);
            }
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            if (length != key.length) {
                fault("a get has found " + length + " bytes instead of " + key.length);
            }
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            final long tookNs = System.nanoTime() - beganNs;
            if (!underWay.compareAndSet(true, false)) {
                fault("an operation has ended more than once, the last time as " + outcome);
                return;
            }
            if (outcome.isCensored() || outcome == Outcome.SHED || outcome == Outcome.FAULT) {
                fault("an operation has ended as " + outcome + ": " + message);
            }
            if (!outcome.isSuccess() && message == null) {
                fault("an operation has ended as " + outcome + " without a message");
            }
            if (tookNs > longestNs) {
                fault("an operation took " + TimeUnit.NANOSECONDS.toMillis(tookNs) + " ms");
            }
            hasFailed = !outcome.isSuccess();
            (hasFailed ? failures : successes).incrementAndGet();
            idle.add(this);
        }
    }
}
