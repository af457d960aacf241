package io.quorate.node.internal;

import io.quorate.node.ReplySink;
import java.util.ArrayDeque;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the replies that one thread completes together share a wake-up. An event loop that is woken by the first reply of
 * a commit would take the processor, and send that reply alone.
 *
 * <p><b>Threads.</b> Each thread has its own batch. <b>Allocation.</b> None in steady state.
 */
public final class ReplyBatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReplyBatch.class);
    private static final int MAX_WAKE_UPS = 64;
    private static final ThreadLocal<ReplyBatch> CURRENT = new ThreadLocal<>();

    private final Queue<Runnable> wakeUps = new ArrayDeque<>(MAX_WAKE_UPS);

    private boolean isOpen;

    private ReplyBatch() {}

    /** {@return a new batch for the calling thread, which it uses for all its replies} */
    public static ReplyBatch forThisThread() {
        final ReplyBatch batch = new ReplyBatch();
        CURRENT.set(batch);
        return batch;
    }

    /**
     * For a {@link ReplySink} that hands replies to another thread.
     *
     * @param wakeUp runs at the end of this thread's batch, or now if none is open
     */
    public static void wake(final Runnable wakeUp) {
        final ReplyBatch batch = CURRENT.get();
        if (batch != null && batch.isOpen && batch.wakeUps.size() < MAX_WAKE_UPS) {
            batch.wakeUps.add(wakeUp);
        } else {
            wakeUp.run();
        }
    }

    /** Holds wake-ups back until {@link #end}. The thread must not block in between. */
    public void begin() {
        isOpen = true;
    }

    /** Runs the wake-ups that were held back.  */
    public void end() {
        isOpen = false;
        for (Runnable wakeUp = wakeUps.poll(); wakeUp != null; wakeUp = wakeUps.poll()) {
            try {
                wakeUp.run();
            } catch (final Throwable e) {
                LOG.error("a reply's receiver could not be woken", e);
            }
        }
    }
}
