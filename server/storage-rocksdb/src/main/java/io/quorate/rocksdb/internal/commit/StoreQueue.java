package io.quorate.rocksdb.internal.commit;

import io.quorate.node.NodeReply;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.rocksdb.internal.read.Miss;
import io.quorate.rocksdb.internal.read.Reads;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stores that wait for the {@link Committer}, in the order of their calls. While one batch is synced, the next one gathers here, and other
 * threads bring what its keys hold into the cache.
 *
 * <p><b>Threads.</b> Thread-safe. Only the committer takes batches.
 */
public final class StoreQueue {
    private static final Logger LOG = LoggerFactory.getLogger(StoreQueue.class);

    /** Some microseconds: longer than the gap between two stores of a burst, and far shorter than a sync. */
    private static final int SPINS_PER_CHECK = 256;

    private static final int MAX_CHECKS = 32;

    /** After that, the committer looks up what is missing. */
    private static final long LOOKUPS_TIMEOUT_MS = 1_000;

    /** What a thread has done within its present frame. */
    private static final class Frame {
        private boolean isOpen;
        private boolean hasStores;
    }

    private final ThreadLocal<Frame> frames = ThreadLocal.withInitial(Frame::new);
    private final Reads readAhead;
    private final boolean awaitsBursts;
    private final Object lock = new Object();
    private StoreBatch filling;
    private StoreBatch taken;

    /** Has a party for the committer, and one for each lookup for the batch that fills. Null while there was none. */
    private @Nullable Phaser lookups;

    private boolean isClosing;
    private volatile boolean hasHadAtomicRecords;

    /**
     * Creates an empty queue.
     *
     * @param readAhead not the reads of gets, behind which writes should not wait
     * @param awaitsBursts whether a commit costs so much that it pays to wait for the rest of a burst
     */
    public StoreQueue(
            final Reads readAhead,
            final boolean awaitsBursts,
            final long maxBatchBytes,
            final IntFunction<ByteBuffer> allocator) {
        this.readAhead = readAhead;
        this.awaitsBursts = awaitsBursts;
        this.filling = new StoreBatch(maxBatchBytes, allocator);
        this.taken = new StoreBatch(maxBatchBytes, allocator);
    }

    /** Takes a store, or refuses it at once. */
    public void submit(final long token, final byte[] key, final ReplicaRequest request, final NodeReply reply) {
        final int length = request.keyLength();
        if (!hasHadAtomicRecords && AtomicNames.isReserved(key, 0, length)) {
            hasHadAtomicRecords = true;
        }
        final Frame frame = frames.get();
        frame.hasStores = frame.isOpen;
        final Miss miss = readAhead.missOfStore(token, key, length, StoreBatch.needsHeldValue(request.flags()));
        final boolean isOpen;
        final boolean isTaken;
        synchronized (lock) {
            isOpen = !isClosing;
            if (miss != null && lookups == null) {
                lookups = new Phaser(1);
            }
            isTaken = isOpen && filling.add(token, key, request, reply);
            if (isTaken && miss != null) {
                miss.join(Objects.requireNonNull(lookups));
            }
            if (!frame.isOpen) {
                lock.notifyAll();
            }
        }
        if (!isOpen) {
            Reads.refuseAsClosed(reply);
        } else if (!isTaken) {
            reply.fail(
                    ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "too many writes wait for the disk");
        } else if (miss != null) {
            readAhead.handOver(miss);
        }
    }

    /** Until {@link #endFrame}, this thread's stores do not wake the committer, which would sync the first one alone. */
    public void beginFrame() {
        frames.get().isOpen = true;
        readAhead.beginFrame();
    }

    public void endFrame() {
        readAhead.endFrame();
        final Frame frame = frames.get();
        frame.isOpen = false;
        if (frame.hasStores) {
            frame.hasStores = false;
            synchronized (lock) {
                lock.notifyAll();
            }
        }
    }

    /** Refuses further stores. Those that wait are still taken. */
    public void close() {
        synchronized (lock) {
            isClosing = true;
            lock.notifyAll();
        }
    }

    boolean hasHadAtomicRecords() {
        return hasHadAtomicRecords;
    }

    /** Waits for the next batch, and clears the last one. Null once the queue is closed and empty. */
    @Nullable
    StoreBatch take() {
        taken.clear();
        if (!awaitStores()) {
            return null;
        }
        if (awaitsBursts) {
            awaitEndOfBurst();
        }
        final Phaser begun;
        synchronized (lock) {
            final StoreBatch next = filling;
            filling = taken;
            taken = next;
            begun = lookups;
            lookups = null;
        }
        if (begun != null) {
            await(begun);
        }
        return taken;
    }

    /** Nothing depends on the lookups but speed. */
    private static void await(final Phaser begun) {
        try {
            begun.awaitAdvanceInterruptibly(begun.arrive(), LOOKUPS_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (final TimeoutException | InterruptedException | OutOfMemoryError e) {
            LOG.debug("a commit begins before the lookups of its keys have ended", e);
        }
    }

    /** False at the end. */
    private boolean awaitStores() {
        synchronized (lock) {
            while (filling.count() == 0) {
                if (isClosing) {
                    return false;
                }
                try {
                    lock.wait();
                } catch (final InterruptedException e) {
                    LOG.warn("the thread that writes stores is not to be interrupted: close the engine instead", e);
                }
            }
            return true;
        }
    }

    /** Stores come in bursts, such as the frames of a client. The rest of a burst that is cut in two would wait for a second sync. */
    private void awaitEndOfBurst() {
        // A single store does not wait.
        int seen = 1;
        for (int check = 0; check < MAX_CHECKS; check++) {
            synchronized (lock) {
                if (filling.count() == seen) {
                    return;
                }
                seen = filling.count();
            }
            for (int spin = 0; spin < SPINS_PER_CHECK; spin++) {
                Thread.onSpinWait();
            }
        }
    }
}
