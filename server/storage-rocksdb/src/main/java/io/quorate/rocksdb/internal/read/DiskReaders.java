package io.quorate.rocksdb.internal.read;

import io.quorate.time.Env;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that look up {@linkplain Miss misses} wherever they are, and answer them. A reader answers several at a time, so that their event
 * loop is woken once.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DiskReaders {
    private static final Logger LOG = LoggerFactory.getLogger(DiskReaders.class);

    /** A thread that has just ended its task is not free yet, so the pool needs more than can be at work. */
    private static final int MAX_THREADS = 2 * MissQueue.MAX_READERS;

    private static final long IDLE_S = 10;
    private static final int MAX_HELD_ANSWERS = 64;

    /** The node's limits on memory count a value only once it is answered. */
    private static final int MAX_HELD_BYTES = 64 << 10;

    /** What readers do with a miss. */
    interface Work {
        /** Fills the reply, or notes the problem. May wait for the disk, and does not throw. */
        void lookUp(Miss miss);

        /** Takes each miss out of the list before it answers it. */
        void answer(MissList misses);
    }

    private final MissQueue queue;
    private final DiskPace pace;
    private final Work work;
    private final Runnable reader = this::serve;
    private final ThreadPoolExecutor pool;

    DiskReaders(final Env env, final DiskPace pace, final Work work, final ThreadFactory threads) {
        this.queue = new MissQueue(env, pace);
        this.pace = pace;
        this.work = work;
        // This queue gives a task to the thread that has worked last, whose processor caches are still warm.
        this.pool = new ThreadPoolExecutor(0, MAX_THREADS, IDLE_S, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
    }

    /** Has each miss answered, now or later. It empties the list, and does not throw. */
    void submit(final MissList misses) {
        if (queue.tryAdd(misses)) {
            startReaders();
        } else {
            refuse(misses.removeAll());
        }
    }

    /** The readers end once they have answered what waits. */
    void finish() {
        pool.shutdown();
    }

    /** Also for a timer: misses may wait behind a lookup that hangs, while no further ones come. */
    void startReaders() {
        while (queue.wantsReader()) {
            try {
                pool.execute(reader);
            } catch (final RejectedExecutionException | OutOfMemoryError e) {
                queue.onReaderStarted();
                refuse(queue.giveUp());
                return;
            }
        }
    }

    private void serve() {
        queue.onReaderStarted();
        MissList found = null;
        try {
            found = new MissList();
            do {
                lookUpSome(found);
                work.answer(found);
            } while (!queue.tryLeave());
        } catch (final Throwable e) {
            // Out of memory, for example. Each miss must still get an answer, and later ones a reader.
            refuse(queue.giveUp());
            refuse(found == null ? null : found.removeAll());
            LOG.error("a reader of the disk has failed", e);
        }
    }

    /** On a slow disk it looks up one, whose answer should not wait for the next. */
    private void lookUpSome(final MissList found) {
        long bytes = 0;
        do {
            final Miss miss = queue.take();
            if (miss == null) {
                return;
            }
            found.add(miss);
            if (pace.isSlow()) {
                startReaders();
            }
            work.lookUp(miss);
            bytes += miss.valueLength();
        } while (found.size() < MAX_HELD_ANSWERS && bytes < MAX_HELD_BYTES && !pace.isSlow());
    }

    private static void refuse(final @Nullable Miss first) {
        for (Miss miss = first; miss != null; miss = miss.next) {
            miss.refuse();
        }
    }
}
