package io.quorate.comparison.internal.atomic;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps callers busy: each begins its next attempt when the last one has ended.
 *
 * <p><b>Threads.</b> One thread starts, looks and stops; the clients' threads do the rest.
 */
final class CallerLoop {

    private static final long TIMEOUT_S = 30;
    private static final double NS_PER_S = 1e9;
    private static final double NS_PER_MS = 1e6;

    /** An error may come at once. Without a pause, the next attempt would take the processors from the servers. */
    private static final Executor AFTER_ERROR =
            CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS, Runnable::run);

    private final List<Lane> lanes = new ArrayList<>();
    private final long[] applied;
    private final CountDownLatch stopped;
    private long sinceNs = System.nanoTime();
    private long inDoubt;
    private long failed;
    private long slowestNs;
    private long allApplied;
    private long allInDoubt;
    private long highestNumber;
    private boolean isErrorShown;
    private volatile boolean isStopping;

    private CallerLoop(final List<List<Caller>> clients) {
        this.applied = new long[clients.size()];
        for (int client = 0; client < clients.size(); client++) {
            for (final Caller caller : clients.get(client)) {
                lanes.add(new Lane(client, caller));
            }
        }
        this.stopped = new CountDownLatch(lanes.size());
    }

    /** Starts the callers of each client. */
    static CallerLoop start(final List<List<Caller>> clients) {
        final CallerLoop loop = new CallerLoop(clients);
        loop.lanes.forEach(Lane::next);
        return loop;
    }

    /** Lets them work, and returns what has happened since the start or the last call. */
    Tally after(final Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        return take();
    }

    private synchronized Tally take() {
        final long nowNs = System.nanoTime();
        for (final Lane lane : lanes) {
            slowestNs = Math.max(slowestNs, nowNs - lane.beganNs);
        }
        final double seconds = (nowNs - sinceNs) / NS_PER_S;
        final Tally tally = new Tally(
                seconds,
                Arrays.stream(applied).sum() / seconds,
                Arrays.stream(applied).boxed().toList(),
                inDoubt,
                failed,
                slowestNs / NS_PER_MS);
        Arrays.fill(applied, 0);
        inDoubt = 0;
        failed = 0;
        slowestNs = 0;
        sinceNs = nowNs;
        return tally;
    }

    /** Waits for the last attempts. Throws if there is a counter, and it disagrees with what was reported. */
    void stop() throws InterruptedException {
        isStopping = true;
        if (!stopped.await(TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new IllegalStateException(stopped.getCount() + " attempts did not end within " + TIMEOUT_S + " s");
        }
        checkCounter();
    }

    private synchronized void checkCounter() {
        if (highestNumber != 0 && (highestNumber < allApplied || highestNumber > allApplied + allInDoubt)) {
            throw new IllegalStateException("the counter is " + highestNumber + " after " + allApplied
                    + " increments applied and " + allInDoubt + " in doubt");
        }
    }

    private synchronized void countApplied(final Lane lane, final long number) {
        final long nowNs = System.nanoTime();
        applied[lane.client]++;
        allApplied++;
        highestNumber = Math.max(highestNumber, number);
        slowestNs = Math.max(slowestNs, nowNs - lane.beganNs);
        lane.beganNs = nowNs;
    }

    private synchronized void countError(final boolean isInDoubt, final String message) {
        if (isInDoubt) {
            inDoubt++;
            allInDoubt++;
        } else {
            failed++;
        }
        if (!isErrorShown) {
            isErrorShown = true;
            System.out.println("  the first error: " + message);
        }
    }

    private final class Lane implements Caller.End {

        private final int client;
        private final Caller caller;
        private long beganNs = System.nanoTime();

        Lane(final int client, final Caller caller) {
            this.client = client;
            this.caller = caller;
        }

        void next() {
            if (isStopping) {
                stopped.countDown();
            } else {
                caller.attempt(this);
            }
        }

        @Override
        public void onApplied(final long number) {
            countApplied(this, number);
            next();
        }

        @Override
        public void onConditionFailed() {
            next();
        }

        @Override
        public void onError(final boolean isInDoubt, final String message) {
            countError(isInDoubt, message);
            AFTER_ERROR.execute(this::next);
        }
    }
}
