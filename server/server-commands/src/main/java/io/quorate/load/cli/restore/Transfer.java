package io.quorate.load.cli.restore;

import io.quorate.load.cli.option.Numbers;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Writes the merged records of clusters to the destination, batch by batch, and notes how far it has got. */
final class Transfer {

    /** With a limit on the rate, so that the nodes get an even load. */
    private static final int BATCHES_PER_S = 10;

    private final Destination destination;
    private final Checkpoint checkpoint;
    private final DoubtfulKeys doubtful;
    private final double keysPerS;
    private final OptionalLong totalCount;
    private final Pulse pulse;

    /** Behind the last key that was given to the destination. */
    private Checkpoint.Point added = Checkpoint.Point.START;
    /** Behind the last key that it has acknowledged. */
    private Checkpoint.Point written = Checkpoint.Point.START;

    private long batchBeganNs;

    /**
     * Prepares it.
     *
     * @param keysPerS the highest rate; may be infinite
     * @param totalCount how many keys there are; empty for a running cluster
     */
    Transfer(
            final Destination destination,
            final Checkpoint checkpoint,
            final DoubtfulKeys doubtful,
            final double keysPerS,
            final OptionalLong totalCount,
            final Pulse pulse) {
        this.destination = destination;
        this.checkpoint = checkpoint;
        this.doubtful = doubtful;
        this.keysPerS = keysPerS;
        this.totalCount = totalCount;
        this.pulse = pulse;
    }

    /** Returns how many keys were written, with those of earlier runs. */
    long run(final List<Source> sources) throws IOException, InterruptedException {
        final Checkpoint.Point start = checkpoint.read();
        added = start;
        written = start;
        if (start.restoredCount() > 0) {
            pulse.tell("goes on behind the " + Numbers.counted(start.restoredCount(), "key") + " of an earlier run");
        }
        batchBeganNs = System.nanoTime();
        try {
            for (int index = start.source(); index < sources.size(); index++) {
                final Checkpoint.Point from = index == start.source() ? start : Checkpoint.Point.START;
                copy(index, new Merge(sources.get(index), from.position()));
            }
            flush();
        } catch (final IOException e) {
            checkpoint.save(written);
            throw e;
        }
        checkpoint.delete();
        return written.restoredCount();
    }

    private void copy(final int source, final Merge merge) throws IOException, InterruptedException {
        for (Merge.Merged key = merge.next(); key != null; key = merge.next()) {
            if (!doubtful.restores(key.fate())) {
                continue;
            }
            if (waitingCount() >= keysPerS / BATCHES_PER_S || !destination.hasRoomFor(key.record())) {
                flush();
            }
            destination.add(key.record());
            added = new Checkpoint.Point(source, key.position(), added.restoredCount() + 1);
        }
    }

    private long waitingCount() {
        return added.restoredCount() - written.restoredCount();
    }

    private void flush() throws IOException, InterruptedException {
        final long leastNs = (long) (waitingCount() / keysPerS * TimeUnit.SECONDS.toNanos(1));
        destination.flush();
        written = added;
        if (pulse.isDue()) {
            checkpoint.save(written);
            pulse.tell("restored " + written.restoredCount()
                    + (totalCount.isPresent() ? " of " + totalCount.getAsLong() : "") + " keys");
        }
        TimeUnit.NANOSECONDS.sleep(leastNs - (System.nanoTime() - batchBeganNs));
        batchBeganNs = System.nanoTime();
    }
}
