package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.option.Numbers;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Writes the merged records to the destination in batches, and checkpoints its progress. */
final class Transfer {

    /** Under a rate limit, small batches spread the load on the nodes evenly. */
    private static final int BATCHES_PER_S = 10;

    private final Destination destination;
    private final Checkpoint checkpoint;
    private final DoubtfulKeys doubtful;
    private final double keysPerS;
    private final OptionalLong totalCount;
    private final ProgressPrinter progress;

    /** The point after the last key that was handed to the destination. */
    private Checkpoint.Point added = Checkpoint.Point.START;
    /** The point after the last key that the destination has acknowledged. */
    private Checkpoint.Point written = Checkpoint.Point.START;

    private long batchBeganNs;
    private boolean refusesDeleted;
    private long backupMs;

    /**
     * Prepares a transfer.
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
            final ProgressPrinter progress) {
        this.destination = destination;
        this.checkpoint = checkpoint;
        this.doubtful = doubtful;
        this.keysPerS = keysPerS;
        this.totalCount = totalCount;
        this.progress = progress;
    }

    /** Returns how many keys earlier runs have sent. */
    long run(final List<Source> sources) throws IOException, InterruptedException {
        final Checkpoint.Point start = checkpoint.read();
        added = start;
        written = start;
        if (start.restoredCount() > 0) {
            progress.print("resumes after the " + Numbers.counted(start.restoredCount(), "key") + " of an earlier run");
        }
        batchBeganNs = System.nanoTime();
        try {
            for (int index = start.source(); index < sources.size(); index++) {
                final Checkpoint.Point from = index == start.source() ? start : Checkpoint.Point.START;
                final Source source = sources.get(index);
                refusesDeleted = doubtful != DoubtfulKeys.KEEP && destination.isOriginOf(source);
                backupMs = doubtful == DoubtfulKeys.KEEP ? 0 : destination.oldestOwnBackupMs(source);
                copy(index, new Merge(source, from.position(), destination.forgottenOf(source)));
                flush();
            }
        } catch (final IOException e) {
            checkpoint.save(written);
            throw e;
        }
        checkpoint.delete();
        return start.restoredCount();
    }

    private void copy(final int source, final Merge merge) throws IOException, InterruptedException {
        for (Merge.Merged key = merge.next(); key != null; key = merge.next()) {
            if (!doubtful.restores(key.fate())) {
                continue;
            }
            if (unflushedCount() >= keysPerS / BATCHES_PER_S || !destination.hasCapacityFor(key.record())) {
                flush();
            }
            destination.add(key.record());
            added = new Checkpoint.Point(source, key.position(), added.restoredCount() + 1);
        }
    }

    private long unflushedCount() {
        return added.restoredCount() - written.restoredCount();
    }

    private void flush() throws IOException, InterruptedException {
        final long minDurationNs = (long) (unflushedCount() / keysPerS * TimeUnit.SECONDS.toNanos(1));
        destination.flush(refusesDeleted, backupMs);
        written = added;
        if (progress.isDue()) {
            checkpoint.save(written);
            progress.print("restored " + destination.counts().restored()
                    + (totalCount.isPresent() ? " of " + totalCount.getAsLong() : "") + " keys, having sent "
                    + written.restoredCount());
        }
        TimeUnit.NANOSECONDS.sleep(minDurationNs - (System.nanoTime() - batchBeganNs));
        batchBeganNs = System.nanoTime();
    }
}
