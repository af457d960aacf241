package io.quorate.transactions.internal;

import io.quorate.transactions.internal.Cell.Claim;
import io.quorate.transactions.internal.Cell.Commit;
import io.quorate.transactions.internal.Cell.Fate;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What a client does about the claims that it meets: it reads through them, waits for them, aborts and settles them. It always reads a primary after
 * the claim, since only then does a missing commit tell anything.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Claims {
    private final Cells cells;

    /**
     * What a key held at one instant.
     *
     * @param cell has the committed value, and its stamp
     * @param wasClaimed whether the stored cell had a claim, and so may have another stamp
     */
    public record Reading(Cell cell, boolean wasClaimed) {}

    public Claims(final Cells cells) {
        this.cells = cells;
    }

    /** Reads the committed value. It waits for nobody, and needs no right to write. */
    public CompletableFuture<Reading> read(final Key key, final Deadline deadline) {
        return cells.read(key, deadline).thenCompose(cell -> readThrough(key, cell, deadline));
    }

    CompletableFuture<Reading> readThrough(final Key key, final Cell cell, final Deadline deadline) {
        final Claim claim = cell.claim();
        if (claim == null) {
            return CompletableFuture.completedFuture(new Reading(cell, false));
        }
        return primaryOf(key, cell, claim, deadline).thenCompose(primary -> switch (primary.fateOf(claim)) {
            case OPEN -> CompletableFuture.completedFuture(new Reading(cell, true));
            case COMMITTED -> CompletableFuture.completedFuture(settleAside(key, cell, claim, true));
            case GONE ->
                cells.read(key, deadline)
                        .thenCompose(again -> again.isClaimedBy(claim.id())
                                ? CompletableFuture.completedFuture(settleAside(key, again, claim, false))
                                : readThrough(key, again, deadline));
        });
    }

    private Reading settleAside(final Key key, final Cell cell, final Claim claim, final boolean isCommitted) {
        final var unused = settle(key, claim.id(), isCommitted, cells.newDeadline());
        return new Reading(cell.settled(claim.id(), isCommitted), true);
    }

    private CompletableFuture<Cell> primaryOf(
            final Key key, final Cell cell, final Claim claim, final Deadline deadline) {
        return claim.primary().equals(key)
                ? CompletableFuture.completedFuture(cell)
                : cells.read(claim.primary(), deadline)
                        .exceptionallyCompose(failure -> Refusals.ofPrimary(key, failure));
    }

    CompletableFuture<Cell> settle(final Key key, final UUID id, final boolean isCommitted, final Deadline deadline) {
        return cells.change(key, cell -> cell.settled(id, isCommitted), deadline);
    }

    /** Settles the writes of commits, and only then drops them from their primary. */
    CompletableFuture<Cell> finish(final Key primary, final List<Commit> commits, final Deadline deadline) {
        return Futures.each(
                        commits,
                        commit -> Futures.each(commit.others(), key -> settle(key, commit.id(), true, deadline)))
                .thenCompose(settled -> cells.change(primary, cell -> cell.forgetting(commits), deadline));
    }

    /** Ends the claim on a key if that needs no wait, and tells whether the key is free then. */
    CompletableFuture<Boolean> tryToFree(final Key key, final Waiter waiter) {
        return cells.read(key, waiter.deadline()).thenCompose(cell -> {
            final Claim claim = cell.claim();
            return claim == null
                    ? CompletableFuture.completedFuture(true)
                    : decide(key, cell, claim, waiter)
                            .thenCompose(fate -> fate == Fate.OPEN
                                    ? CompletableFuture.completedFuture(false)
                                    : settle(key, claim.id(), fate == Fate.COMMITTED, waiter.deadline())
                                            .thenApply(after -> after.claim() == null));
        });
    }

    private CompletableFuture<Fate> decide(final Key key, final Cell cell, final Claim claim, final Waiter waiter) {
        return primaryOf(key, cell, claim, waiter.deadline())
                .thenCompose(primary -> primary.fateOf(claim) == Fate.OPEN && waiter.mayAbort(primary.latestOf(claim))
                        ? abort(claim, waiter)
                        : CompletableFuture.completedFuture(primary.fateOf(claim)));
    }

    /** The attempt may commit first. */
    private CompletableFuture<Fate> abort(final Claim claim, final Waiter waiter) {
        final UUID newStamp = cells.newId();
        return cells.change(claim.primary(), primary -> primary.aborting(claim, newStamp), waiter.deadline())
                .thenApply(primary -> primary.fateOf(claim));
    }

    /**
     * Applies a step to a key once that has no claim. It waits for open claims, and aborts them when the waiter says so.
     *
     * @param isDone tells by a cell that the step is no longer needed
     */
    CompletableFuture<Cell> whenFree(
            final Key key, final UnaryOperator<Cell> step, final Predicate<Cell> isDone, final Waiter waiter) {
        return new Wait(key, step, isDone, waiter).look();
    }

    private final class Wait {
        private final Key key;
        private final UnaryOperator<Cell> step;
        private final Predicate<Cell> isDone;
        private final Waiter waiter;

        Wait(final Key key, final UnaryOperator<Cell> step, final Predicate<Cell> isDone, final Waiter waiter) {
            this.key = key;
            this.step = step;
            this.isDone = isDone;
            this.waiter = waiter;
        }

        /** A waiter only reads, since its writes would queue ahead of the holder's commit. */
        CompletableFuture<Cell> look() {
            return cells.read(key, waiter.deadline()).thenCompose(this::proceed);
        }

        private CompletableFuture<Cell> proceed(final Cell cell) {
            final Claim claim = cell.claim();
            if (isDone.test(cell)) {
                return CompletableFuture.completedFuture(cell);
            }
            if (claim == null) {
                return stepAfter(UnaryOperator.identity());
            }
            return decide(key, cell, claim, waiter)
                    .thenCompose(fate -> fate == Fate.OPEN
                            ? cells.pause(waiter.nextPauseNs(cells.roundTripNs()))
                                    .thenCompose(over -> look())
                            : stepAfter(present -> present.settled(claim.id(), fate == Fate.COMMITTED)));
        }

        private CompletableFuture<Cell> stepAfter(final UnaryOperator<Cell> settling) {
            final long holdBackNs = waiter.holdBackNs(cells.roundTripNs());
            if (holdBackNs > 0) {
                return cells.sleep(holdBackNs).thenCompose(over -> look());
            }
            return cells.change(key, present -> stepIfFree(settling.apply(present)), waiter.deadline())
                    .thenCompose(this::proceed);
        }

        private Cell stepIfFree(final Cell cell) {
            return cell.claim() == null ? step.apply(cell) : cell;
        }
    }
}
