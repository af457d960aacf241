package io.quorate.load.internal.counter;

import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads counters before or after a load, several at a time.
 *
 * <p><b>Threads.</b> One. Use it once.
 */
public final class CounterReader {

    private final Workload workload;
    private final Counters counters;
    private final int laneCount;
    private final long timeoutNs;
    private final BlockingQueue<Lane> idle = new LinkedBlockingQueue<>();
    private final AtomicReference<@Nullable String> problem = new AtomicReference<>();

    /**
     * Prepares the reads.
     *
     * @param target a connected target with counters
     * @param workload names the keys
     * @param counters takes the numbers
     * @param laneCount how many reads may be in flight
     * @param timeoutNs the longest wait for the end of a read
     */
    public CounterReader(
            final Target target,
            final Workload workload,
            final Counters counters,
            final int laneCount,
            final long timeoutNs) {
        this.workload = workload;
        this.counters = counters;
        this.laneCount = laneCount;
        this.timeoutNs = timeoutNs;
        for (int i = 0; i < laneCount; i++) {
            idle.add(new Lane(target));
        }
    }

    /**
     * Reads until all are read or one read fails.
     *
     * @param isChosen which keys to read, by index
     * @param isStopped says when to stop early
     * @return why not all were read, for people; null if they were
     * @throws InterruptedException if the thread is interrupted
     */
    public @Nullable String read(final IntPredicate isChosen, final BooleanSupplier isStopped)
            throws InterruptedException {
        for (int key = 0; key < workload.keyCount() && problem.get() == null; key++) {
            if (isStopped.getAsBoolean()) {
                problem.compareAndSet(null, "interrupted");
            } else if (isChosen.test(key)) {
                final Lane lane = idle.poll(timeoutNs, TimeUnit.NANOSECONDS);
                if (lane == null) {
                    return unended();
                }
                lane.begin(key);
            }
        }
        for (int i = 0; i < laneCount; i++) {
            if (idle.poll(timeoutNs, TimeUnit.NANOSECONDS) == null) {
                return unended();
            }
        }
        return problem.get();
    }

    private static String unended() {
        return "a read did not end by its deadline";
    }

    private final class Lane implements Target.Completion {

        private final Target.Call call;
        private int key;

        Lane(final Target target) {
            this.call = target.newCall(this);
        }

        void begin(final int newKey) {
            key = newKey;
            try {
                call.getCounter(workload.counterKey(key));
            } catch (final RuntimeException fault) {
                onDone(Outcome.FAULT, fault.toString());
            }
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            // A counter comes as a number.
        }

        @Override
        public void onCounter(final long number, final boolean changed) {
            counters.onRead(key, number, System.nanoTime());
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            if (!outcome.isSuccess()) {
                problem.compareAndSet(null, outcome.label() + ": " + message);
            }
            idle.add(this);
        }
    }
}
