package io.quorate.comparison.internal.jobs;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A closed loop, for one measurement. Each lane begins its next job when the last one has ended. */
final class Lanes {

    private static final Duration MAX_RUN_IN = Duration.ofMillis(250);

    /** A new Cassandra on two slow cores takes over five minutes for its keys. */
    static final Duration TIMEOUT = Duration.ofMinutes(20);

    private static final double NS_PER_SECOND = 1e9;

    private final LongAdder done = new LongAdder();
    private final CountDownLatch ended;
    private volatile boolean isStopping;
    private volatile @Nullable RuntimeException failure;

    private Lanes(final int count) {
        ended = new CountDownLatch(count);
    }

    /** Returns the gets by callbacks per second. Throws {@link IllegalStateException} if one fails. */
    static double measureCallbacks(final Store store, final JobInputs inputs, final int count, final Duration length)
            throws InterruptedException {
        final Lanes lanes = new Lanes(count);
        for (int i = 0; i < count; i++) {
            lanes.new CallbackLane(store, inputs).begin();
        }
        return lanes.rateOver(length);
    }

    /** The same for a blocking job, which gets the number of its lane. */
    static double measure(final int count, final Duration length, final IntConsumer job) throws InterruptedException {
        final Lanes lanes = new Lanes(count);
        for (int i = 0; i < count; i++) {
            final int lane = i;
            lanes.startThread(() -> {
                do {
                    job.accept(lane);
                    lanes.done.increment();
                } while (!lanes.isStopping);
            });
        }
        return lanes.rateOver(length);
    }

    /** Calls a task with each number below a count, from many threads. */
    static void forEach(final int count, final IntConsumer task) throws InterruptedException {
        final Lanes lanes = new Lanes(JobComparison.MANY_THREADS);
        for (int i = 0; i < JobComparison.MANY_THREADS; i++) {
            final int first = i;
            lanes.startThread(() -> {
                for (int number = first; number < count; number += JobComparison.MANY_THREADS) {
                    task.accept(number);
                }
            });
        }
        lanes.awaitEnd();
    }

    private void startThread(final Runnable lane) {
        final Thread thread = new Thread(() -> {
            try {
                lane.run();
            } catch (final RuntimeException e) {
                failure = e;
            } finally {
                ended.countDown();
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /** The start does not count, since the threads are new. */
    private double rateOver(final Duration length) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(Math.min(MAX_RUN_IN.toNanos(), length.toNanos()));
        final long startNs = System.nanoTime();
        final long before = done.sum();
        TimeUnit.NANOSECONDS.sleep(length.toNanos());
        final double rate = (done.sum() - before) * NS_PER_SECOND / (System.nanoTime() - startNs);
        isStopping = true;
        awaitEnd();
        return rate;
    }

    private void awaitEnd() throws InterruptedException {
        if (!ended.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("a job has not ended within " + TIMEOUT.toSeconds() + " s");
        }
        if (failure != null) {
            throw new IllegalStateException("a job has failed: " + failure, failure);
        }
    }

    private final class CallbackLane implements IntConsumer {

        private final Consumer<byte[]> get;
        private final JobInputs inputs;

        CallbackLane(final Store store, final JobInputs inputs) {
            this.get = store.asyncGet(this);
            this.inputs = inputs;
        }

        void begin() {
            get.accept(inputs.anyPlainKey());
        }

        @Override
        public void accept(final int valueLength) {
            if (valueLength != JobInputs.VALUE.length()) {
                failure = new IllegalStateException("a get has failed, or found " + valueLength + " bytes");
                ended.countDown();
            } else if (isStopping) {
                ended.countDown();
            } else {
                done.increment();
                begin();
            }
        }
    }
}
