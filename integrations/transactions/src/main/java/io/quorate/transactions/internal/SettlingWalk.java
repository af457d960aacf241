package io.quorate.transactions.internal;

import io.quorate.ring.internal.CellNames;
import io.quorate.scan.internal.FoundKey;
import io.quorate.scan.internal.Walk;
import io.quorate.transactions.internal.Cell.Claim;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A scan in which the cell of each transactional key has its committed value, or is left out. It also clears what dead clients have left behind.
 *
 * <p><b>Threads.</b> One step at a time.
 */
public final class SettlingWalk implements Walk {
    private final Walk walk;
    private final Cells cells;
    private final Claims claims;
    private final long timeoutNs;

    /** Kept until its cells are read, so that the next call can try them again. */
    private volatile @Nullable Step unsettled;

    /** The query of the walk must want values. */
    public SettlingWalk(final Walk walk, final Cells cells, final long timeoutNs) {
        this.walk = walk;
        this.cells = cells;
        this.claims = new Claims(cells);
        this.timeoutNs = timeoutNs;
    }

    @Override
    public CompletableFuture<Step> next() {
        final Step repeated = unsettled;
        return (repeated == null ? walk.next() : CompletableFuture.completedFuture(repeated)).thenCompose(step -> {
            unsettled = step;
            return Futures.each(step.keys(), this::committed).thenApply(found -> {
                unsettled = null;
                return new Step(
                        found.stream().flatMap(Optional::stream).toList(),
                        step.passedOver(),
                        step.isLast(),
                        step.cursor());
            });
        });
    }

    private CompletableFuture<Optional<FoundKey>> committed(final FoundKey found) {
        if (!found.isCell()) {
            return CompletableFuture.completedFuture(Optional.of(found));
        }
        final Key key = new Key(CellNames.keyOf(found.key()));
        final Cell cell = CellFormat.decode(key, Objects.requireNonNull(found.value()));
        final Deadline deadline = new Deadline(cells.calls().env(), timeoutNs);
        return claims.readThrough(key, cell, deadline)
                .thenCompose(reading -> clear(key, cell, deadline)
                        .exceptionallyCompose(failure -> Refusals.isRefusal(failure)
                                ? CompletableFuture.completedFuture(cell)
                                : CompletableFuture.failedFuture(failure))
                        .thenApply(cleared -> Optional.ofNullable(reading.cell().value())))
                .thenApply(value -> value.map(bytes ->
                        new FoundKey(true, found.key(), bytes, bytes.length, found.version(), found.expiresAtMs())));
    }

    /** A live attempt ends its claims itself, and may take longer than the scan has. */
    private CompletableFuture<Cell> clear(final Key key, final Cell cell, final Deadline deadline) {
        final Claim claim = cell.claim();
        final Waiter waiter = new Waiter(deadline);
        final CompletableFuture<Cell> free = claim == null
                ? CompletableFuture.completedFuture(cell)
                : claims.whenFree(
                        key,
                        UnaryOperator.identity(),
                        now -> !now.isClaimedBy(claim.id()) || waiter.hasSeenRenewal(),
                        waiter);
        return free.thenCompose(now -> now.commits().isEmpty() ? free : claims.finish(key, now.commits(), deadline));
    }

    @Override
    public void close() {
        walk.close();
    }
}
