package io.quorate.load.internal.cli.session;

import io.quorate.load.internal.check.ReadBack;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys of a load with bounded concurrency, retries failed reads, and passes the values to a judge.
 *
 * <p><b>Threads.</b> One thread calls {@link #run}, which blocks, once.
 */
public final class KeyReader {

    /** Concurrent reads. */
    public static final int CONCURRENCY = 64;

    /** Gives up after this many keys that cannot be read. */
    public static final int MAX_UNREAD = 100;

    private static final int MAX_TRIES = 3;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Checks the values of keys; thread-safe. */
    public interface Judge {

        /** Called with the version of the next value on this thread. */
        default void version(final long timestamp, final long writerId) {}

        /** A key has a value; {@code source} is valid only during the call. */
        void found(int keyIndex, byte[] key, ByteBuffer source, int offset, int length);

        /** A key has no value. */
        void absent(int keyIndex, byte[] key);
    }

    private final Target target;
    private final int keyCount;
    private final Judge judge;
    private final long longestNs;
    private final BlockingQueue<Lane> idle = new ArrayBlockingQueue<>(CONCURRENCY);
    private IntFunction<byte[]> names;
    private int read;
    private int unread;
    private @Nullable String firstProblem;

    /**
     * Creates a reader.
     *
     * @param workload the workload whose keys to read
     * @param longestNs how long one read may take
     */
    public KeyReader(final Target target, final Workload workload, final Judge judge, final long longestNs) {
        this.target = target;
        this.keyCount = workload.keyCount();
        this.names = workload::plainKey;
        this.judge = judge;
        this.longestNs = longestNs;
    }

    /** Reads other keys than the workload's values: those that a function gives for each index. */
    public KeyReader named(final IntFunction<byte[]> newNames) {
        names = newNames;
        return this;
    }

    /** {@return a judge that knows the writes of a load} */
    public static Judge judgedBy(final ReadBack judge) {
        return new Judge() {
            @Override
            public void version(final long timestamp, final long writerId) {
                judge.version(timestamp, writerId);
            }

            @Override
            public void found(
                    final int keyIndex, final byte[] key, final ByteBuffer source, final int offset, final int length) {
                judge.found(keyIndex, key, source, offset, length);
            }

            @Override
            public void absent(final int keyIndex, final byte[] key) {
                judge.absent(keyIndex, key);
            }
        };
    }

    /** Reads the chosen keys until asked to stop; returns whether all reads finished in time. */
    public boolean run(final IntPredicate isChosen, final BooleanSupplier stop) throws InterruptedException {
        return run(keyCount, isChosen, stop);
    }

    /** The same for so many keys, which may include those that a load has inserted. */
    public boolean run(final int keys, final IntPredicate isChosen, final BooleanSupplier stop)
            throws InterruptedException {
        for (int i = 0; i < CONCURRENCY; i++) {
            idle.add(new Lane());
        }
        int key = 0;
        int resting = 0;
        while (resting < CONCURRENCY) {
            final Lane lane = idle.poll(longestNs, TimeUnit.NANOSECONDS);
            if (lane == null) {
                return false;
            }
            if (stop.getAsBoolean()) {
                return true;
            }
            while (key < keys && !isChosen.test(key)) {
                key++;
            }
            if (lane.problem != null && lane.tries < MAX_TRIES && unread < MAX_UNREAD) {
                // They come in the order in which they ended: those that failed together wait together.
                TimeUnit.NANOSECONDS.sleep(lane.endedNs + PAUSE_NS - System.nanoTime());
                lane.read();
            } else {
                count(lane);
                if (key < keys && unread < MAX_UNREAD) {
                    lane.read(key++);
                } else {
                    resting++;
                }
            }
        }
        return true;
    }

    private void count(final Lane lane) {
        if (lane.problem != null) {
            unread++;
            if (firstProblem == null) {
                firstProblem = lane.problem;
            }
        } else if (lane.tries > 0) {
            read++;
        }
    }

    /** {@return the number of keys read} */
    public int read() {
        return read;
    }

    /** {@return the number of keys that could not be read} */
    public int unread() {
        return unread;
    }

    /** {@return the first error, or null} */
    @Nullable
    public String firstProblem() {
        return firstProblem;
    }

    /** Reads one key after the other. */
    private final class Lane implements Target.Completion {

        private final Target.Call call = target.newCall(this);
        private int keyIndex;
        private byte[] key = {};
        private int tries;
        private volatile long endedNs;
        private volatile @Nullable String problem;

        void read(final int index) {
            keyIndex = index;
            key = names.apply(index);
            tries = 0;
            read();
        }

        void read() {
            tries++;
            call.get(key);
        }

        @Override
        public void onVersion(final long timestamp, final long writerId, final boolean hidden) {
            judge.version(timestamp, writerId);
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            judge.found(keyIndex, key, source, offset, length);
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            try {
                if (outcome == Outcome.ABSENT) {
                    judge.absent(keyIndex, key);
                }
            } finally {
                endedNs = System.nanoTime();
                problem = outcome.isSuccess() ? null : message == null ? outcome.label() : message;
                // Never fails: the queue has capacity for every lane.
                idle.add(this);
            }
        }
    }
}
