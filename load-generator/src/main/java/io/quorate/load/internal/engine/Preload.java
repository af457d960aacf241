package io.quorate.load.internal.engine;

import io.quorate.load.internal.workload.FirstValues;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the first value of every key of a workload, as fast as the target allows, with bounded concurrency. It starts slowly, because
 * client and nodes may have just started, and retries failed writes.
 *
 * <p><b>Threads.</b> One thread calls {@link #run}, which blocks, once.
 */
public final class Preload {

    private static final int FIRST_LANES = 4;
    private static final int KEYS_PER_LANE = 20;
    private static final int MAX_TRIES = 10;
    private static final long PAUSE_MS = 100;
    /** The highest of all, unsigned. */
    private static final long NO_TIMESTAMP = -1;

    private final Workload workload;
    private final Target target;
    private final BlockingQueue<Lane> idle;
    private final int maxLanes;
    private final long longestNs;
    private final List<Lane> lanes = new ArrayList<>();
    private int shard;
    private int shards = 1;
    private int firstKey;
    private int nextKey;
    private int written;
    private int failures;
    private final AtomicInteger hidden = new AtomicInteger();
    private final AtomicLong lowestTimestamp = new AtomicLong(NO_TIMESTAMP);
    private volatile long writerId;

    /**
     * Prepares a preload.
     *
     * @param concurrency how many at a time
     * @param longestNs how long one write may take
     */
    public Preload(final Workload workload, final Target target, final int concurrency, final long longestNs) {
        this.workload = workload;
        this.target = target;
        this.maxLanes = concurrency;
        this.longestNs = longestNs;
        this.idle = new ArrayBlockingQueue<>(concurrency);
    }

    /**
     * Writes the keys only that one of several generators owns.
     *
     * @param ownShard which one, from 0
     * @param allShards how many there are
     */
    public Preload shard(final int ownShard, final int allShards) {
        shard = ownShard;
        shards = allShards;
        return this;
    }

    /**
     * Leaves out the keys below a number, which an earlier preload of the same workload has written.
     *
     * @param key index of the first key to write
     */
    public Preload from(final int key) {
        firstKey = key;
        nextKey = key;
        return this;
    }

    /** {@return the number of keys whose write was acknowledged} */
    public int written() {
        return written;
    }

    /** {@return the number of written keys that already had a newer version by another writer, which gets return instead} */
    public int hidden() {
        return hidden.get();
    }

    /** {@return the timestamp of the oldest version written; 0 if the target has no versions} */
    public long lowestTimestamp() {
        final long lowest = lowestTimestamp.get();
        return lowest == NO_TIMESTAMP ? 0 : lowest;
    }

    /** {@return the writer id of the versions written; 0 if the target has no versions} */
    public long writerId() {
        return writerId;
    }

    /** {@return the number of failed writes; each was retried, unless the preload ended first} */
    public int failures() {
        return failures;
    }

    /** {@return the number of started keys that are not known to be written; 0 after a complete preload} */
    public int unknown() {
        return (int) lanes.stream().filter(lane -> lane.isOpen).count();
    }

    /**
     * {@return the index of the first key not known to be written, or the number of keys; another preload can continue {@link #from} there}
     */
    public int writtenBelow() {
        int below = nextKey;
        for (final Lane lane : lanes) {
            below = lane.isOpen ? Math.min(below, lane.operation.keyIndex()) : below;
        }
        return below;
    }

    /**
     * Writes every key, and waits until all are written.
     *
     * @param onBegun told of each key whose write has begun
     * @param stop asked before each write whether to give up
     * @return why it failed, null after success and after it was stopped
     * @throws InterruptedException if the thread is interrupted
     */
    public @Nullable String run(final IntConsumer onBegun, final BooleanSupplier stop) throws InterruptedException {
        final String problem;
        try (FirstValues values = workload.firstValues(firstKey, shard, shards)) {
            problem = write(values, onBegun, stop);
        }
        // Even after a failure or a stop, count the writes that have completed meanwhile.
        for (Lane lane = idle.poll(); lane != null; lane = idle.poll()) {
            count(lane);
        }
        return problem;
    }

    private @Nullable String write(final FirstValues values, final IntConsumer onBegun, final BooleanSupplier stop)
            throws InterruptedException {
        while (lanes.size() < Math.min(FIRST_LANES, maxLanes)) {
            addLane();
        }
        nextKey = values.position();
        int resting = 0;
        // A resting lane has no more keys to write. The preload is complete when all lanes rest.
        while (resting < lanes.size()) {
            final Lane lane = idle.poll(longestNs, TimeUnit.NANOSECONDS);
            if (lane == null) {
                return "a put had not ended after " + TimeUnit.NANOSECONDS.toMillis(longestNs) + " ms";
            }
            count(lane);
            if (stop.getAsBoolean()) {
                return null;
            }
            final String problem = lane.problem;
            if (problem != null) {
                if (lane.tries == MAX_TRIES) {
                    return problem + "; tried " + MAX_TRIES + " times";
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                lane.tryAgain();
            } else if (values.next(lane.operation)) {
                if (lanes.size() < maxLanes && nextKey - firstKey >= (lanes.size() - FIRST_LANES + 1) * KEYS_PER_LANE) {
                    addLane();
                }
                final int key = nextKey;
                lane.write();
                nextKey = values.position();
                onBegun.accept(key);
            } else {
                resting++;
            }
        }
        return null;
    }

    /** Takes note of how a lane's write has ended, if there was one. */
    private void count(final Lane lane) {
        if (lane.problem != null) {
            failures++;
        } else if (lane.isOpen) {
            lane.isOpen = false;
            written++;
        }
    }

    private void addLane() {
        final Lane lane = new Lane();
        lanes.add(lane);
        idle.add(lane);
    }

    /** Writes one key after the other. */
    private final class Lane implements Target.Completion {

        private final PlannedOperation operation =
                workload.newOperation(maxLanes, Runtime.getRuntime().maxMemory());
        private final Target.Call call = target.newCall(this);
        private int tries;
        private boolean isOpen;
        private volatile @Nullable String problem;

        void write() {
            tries = 1;
            isOpen = true;
            send();
        }

        void tryAgain() {
            tries++;
            send();
        }

        private void send() {
            call.put(operation.key(), operation.value(), operation.valueLength());
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            throw new IllegalStateException("a preload reads nothing");
        }

        @Override
        public void onVersion(final long timestamp, final long newWriterId, final boolean isHidden) {
            hidden.addAndGet(isHidden ? 1 : 0);
            lowestTimestamp.accumulateAndGet(timestamp, (a, b) -> Long.compareUnsigned(a, b) < 0 ? a : b);
            writerId = newWriterId;
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            problem = outcome.isSuccess() ? null : message == null ? outcome.label() : message;
            // Never fails: the queue has capacity for every lane.
            idle.add(this);
        }
    }
}
