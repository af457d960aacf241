package io.quorate.rocksdb.internal.read;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Lets the lookups of a batch's cold keys overlap. The {@code Committer} reads what each key holds, one by one. Once it
 * has waited for the disk a few times, other threads read the rest of the batch, only to bring its blocks into the
 * cache. Nothing depends on what they find.
 *
 * <p><b>Threads.</b> The committer's. <b>Allocation.</b> None while the keys are cached.
 */
public final class ReadAhead {
    /** Half as many as gets may have. */
    static final int THREADS = MissQueue.MAX_READERS / 2;

    /** The keys that will be looked up, in their order. */
    public interface Batch {
        int count();

        byte[] copyOfPlace(int store);
    }

    private final DiskPace pace;
    private final Executor readers;
    private final Consumer<byte[]> read;

    /** Each batch has its own, so that the readers of one end with it. */
    private Queue<byte[]> places = new ConcurrentLinkedQueue<>();

    private boolean hasBegun;
    private long beganNs;

    ReadAhead(final DiskPace pace, final Executor readers, final Consumer<byte[]> read) {
        this.pace = pace;
        this.readers = readers;
        this.read = read;
    }

    public void beginLookup() {
        beganNs = pace.beginLookup();
    }

    public void endLookup(final Batch batch, final int store) {
        pace.endLookup(beganNs);
        if (!hasBegun && pace.isSlow()) {
            hasBegun = true;
            places = new ConcurrentLinkedQueue<>();
            // From the end, so that they do not read the very block that the committer waits for.
            for (int later = batch.count() - 1; later > store + 1; later--) {
                places.add(batch.copyOfPlace(later));
            }
            startReaders(Math.min(THREADS, batch.count() - store - 2));
        }
    }

    private void startReaders(final int count) {
        final Queue<byte[]> own = places;
        try {
            for (int i = 0; i < count; i++) {
                readers.execute(() -> {
                    for (byte[] place = own.poll(); place != null; place = own.poll()) {
                        read.accept(place);
                    }
                });
            }
        } catch (final RejectedExecutionException busy) {
            places.clear();
        }
    }

    public void endBatch() {
        if (hasBegun) {
            places.clear();
        }
        hasBegun = false;
    }
}
