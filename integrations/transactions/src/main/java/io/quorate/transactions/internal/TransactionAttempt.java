package io.quorate.transactions.internal;

import io.quorate.transactions.internal.Cell.Claim;
import io.quorate.transactions.internal.Cell.Commit;
import io.quorate.transactions.internal.Cell.Write;
import io.quorate.transactions.internal.Claims.Reading;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One try to commit, under an ID of its own. It takes effect at one instant: when it changes its primary, while it has claims on all other keys.
 *
 * <p><b>Threads.</b> One call at a time.
 */
final class TransactionAttempt {
    private final Cells cells;
    private final Claims claims;
    private final Deadline deadline;
    private final Workspace work;
    private final UUID id;
    private final Waiter waiter;

    /** The keys that may have its claim. */
    private final Set<Key> claimed = new ConcurrentSkipListSet<>();

    /** It commits, or has lost. */
    private volatile boolean isEnding;

    private @Nullable Primary primary;

    /** It is chosen once. With a later stamp, claims that a rival has judged as aborted would be open again. */
    private record Primary(Key key, UUID stamp, boolean isClaimed) {}

    TransactionAttempt(final Cells cells, final Claims claims, final Deadline deadline) {
        this.cells = cells;
        this.claims = claims;
        this.deadline = deadline;
        this.work = new Workspace(claims, cells.limits(), deadline);
        this.id = cells.newId();
        this.waiter = new Waiter(deadline);
    }

    Workspace work() {
        return work;
    }

    /**
     * Claims keys before the function runs, and so reads them. It waits for a key only while it holds no higher one, so no two attempts wait for each
     * other.
     */
    CompletableFuture<Boolean> claimFirst(final NavigableSet<Key> keys) {
        final Key lowest = keys.first();
        return await(lowest, cell -> claimAsPrimary(lowest, cell)).thenCompose(held -> {
            final Primary chosen = choose(lowest, held.stamp(), true);
            final var unused =
                    keepRenewing(chosen, Objects.requireNonNull(held.claim())).thenRun(() -> isEnding = true);
            return claimInOrder(List.copyOf(keys.tailSet(lowest, false)), claimFor(chosen, null));
        });
    }

    /** Shows rivals that it lives, while it waits for further keys or for its function. */
    private CompletableFuture<Boolean> keepRenewing(final Primary chosen, final Claim last) {
        return cells.sleep(TimeUnit.MILLISECONDS.toNanos(last.graceMs()) / 2).thenCompose(over -> {
            if (isEnding) {
                return CompletableFuture.completedFuture(true);
            }
            final Claim next = claimFor(chosen, null);
            return cells.change(chosen.key, cell -> cell.isClaimedBy(id) ? cell.claimed(next) : cell, deadline)
                    .thenCompose(cell -> cell.isClaimedBy(id)
                            ? keepRenewing(chosen, next)
                            : CompletableFuture.completedFuture(false));
        });
    }

    /** Claims the keys side by side as far as they are free, waits for the next one, and so on. */
    private CompletableFuture<Boolean> claimInOrder(final List<Key> keys, final Claim claim) {
        return Futures.each(keys, key -> claims.tryToFree(key, waiter))
                .thenApply(areFree ->
                        (int) areFree.stream().takeWhile(isFree -> isFree).count())
                .thenCompose(freeCount -> claimIfFree(keys.subList(0, freeCount), claim))
                .thenCompose(heldCount -> heldCount == keys.size() || isEnding
                        ? CompletableFuture.completedFuture(true)
                        : await(keys.get(heldCount), cell -> cell.claimed(claim))
                                .thenCompose(held -> claimInOrder(keys.subList(heldCount + 1, keys.size()), claim)));
    }

    /** Returns how many of the first keys it holds. If a rival was quicker at one, it gives up those after that. */
    private CompletableFuture<Integer> claimIfFree(final List<Key> keys, final Claim claim) {
        claimed.addAll(keys);
        return Futures.each(keys, key -> cells.change(
                                key, cell -> cell.claim() == null ? cell.claimed(claim) : cell, deadline)
                        .thenApply(cell -> know(key, cell)))
                .thenApply(after -> (int)
                        after.stream().takeWhile(cell -> cell.isClaimedBy(id)).count())
                .thenCompose(heldCount -> Futures.each(
                                keys.stream().skip(heldCount + 1L).toList(),
                                key -> claims.settle(key, id, false, deadline))
                        .thenApply(released -> heldCount));
    }

    private CompletableFuture<Cell> await(final Key key, final UnaryOperator<Cell> step) {
        claimed.add(key);
        return claims.whenFree(key, step, cell -> cell.isClaimedBy(id), waiter).thenApply(cell -> know(key, cell));
    }

    private Cell know(final Key key, final Cell cell) {
        return work.know(key, new Reading(cell, false)).cell();
    }

    /** The step may be repeated after a rival has aborted it and changed the value. So it draws its stamp each time. */
    private Cell claimAsPrimary(final Key key, final Cell cell) {
        return cell.claimedAsPrimary(claimFor(new Primary(key, cells.newId(), true), null));
    }

    /** Commits the writes, or confirms the reads if there are none. False if it has lost; it has changed nothing then. */
    CompletableFuture<Boolean> end() {
        return work.readRest().thenCompose(read -> {
            if (primary == null && work.writes().isEmpty() && canConfirmByReads()) {
                return work.keys().size() <= 1 ? CompletableFuture.completedFuture(true) : readAgain();
            }
            if (work.keys().stream().anyMatch(key -> work.readingOf(key).wasClaimed())) {
                return CompletableFuture.completedFuture(false);
            }
            return primary == null ? choosePrimaryAndCommit() : claimAndCommit(primary);
        });
    }

    /** An absent key can come and go between two reads. */
    boolean canConfirmByReads() {
        return work.keys().size() <= 1 || work.keys().stream().allMatch(this::exists);
    }

    private boolean exists(final Key key) {
        return work.readingOf(key).cell().value() != null;
    }

    private CompletableFuture<Boolean> readAgain() {
        return Futures.all(work.keys(), key -> claims.read(key, deadline)
                .thenApply(again -> again.cell().hasValueOf(work.readingOf(key).cell())));
    }

    /** A commit gives the primary a new stamp, and so makes its other readers run again. A written key gets one anyway. */
    private CompletableFuture<Boolean> choosePrimaryAndCommit() {
        final Key key = Stream.concat(work.writes().keySet().stream(), work.keys().stream())
                .filter(this::exists)
                .findFirst()
                .orElse(work.keys().first());
        final Cell seen = work.readingOf(key).cell();
        if (exists(key) || work.keys().size() == 1) {
            return claimAndCommit(choose(key, seen.stamp(), false));
        }
        // The other claims need a stamp that only an abort or the commit ends, and an absent key has none.
        return claim(key, cell -> cell.isFreeWithValueOf(seen) ? claimAsPrimary(key, cell) : cell)
                .thenCompose(cell -> {
                    know(key, cell);
                    return cell.isClaimedBy(id)
                            ? claimAndCommit(choose(key, cell.stamp(), true))
                            : CompletableFuture.completedFuture(false);
                });
    }

    private Primary choose(final Key key, final UUID stamp, final boolean isClaimed) {
        primary = new Primary(key, stamp, isClaimed);
        return primary;
    }

    private CompletableFuture<Boolean> claimAndCommit(final Primary chosen) {
        final List<Key> others = work.keys().stream()
                .filter(key -> !key.equals(chosen.key) && (work.writes().containsKey(key) || !claimed.contains(key)))
                .toList();
        return Futures.all(others, key -> claimOther(key, chosen))
                .thenCompose(areHeld -> areHeld ? commit(chosen) : CompletableFuture.completedFuture(false));
    }

    private CompletableFuture<Boolean> claimOther(final Key key, final Primary chosen) {
        final Cell seen = work.readingOf(key).cell();
        final Claim claim = claimFor(chosen, work.writes().get(key));
        return claim(key, cell -> cell.isClaimedBy(id) || cell.isFreeWithValueOf(seen) ? cell.claimed(claim) : cell)
                .thenApply(cell -> cell.isClaimedBy(id));
    }

    private CompletableFuture<Cell> claim(final Key key, final UnaryOperator<Cell> step) {
        final boolean isWritten = work.writes().containsKey(key);
        claimed.add(key);
        return cells.change(key, step, deadline)
                .exceptionallyCompose(
                        failure -> isWritten ? CompletableFuture.failedFuture(failure) : Refusals.ofClaim(failure));
    }

    private Claim claimFor(final Primary chosen, final @Nullable Write write) {
        return new Claim(
                id,
                chosen.key,
                chosen.stamp,
                Waiter.ageMs(deadline),
                Waiter.graceMs(cells.roundTripNs(), cells.changeNs()),
                write);
    }

    private CompletableFuture<Boolean> commit(final Primary chosen) {
        final Commit commit = new Commit(
                id,
                work.writes().keySet().stream()
                        .filter(key -> !key.equals(chosen.key))
                        .toList());
        final Cell seen = work.readingOf(chosen.key).cell();
        if (!commit.others().isEmpty() && !cells.limits().hasRoomForCommit(seen)) {
            // Only a commit adds to the list, and that changes the stamp. So the list cannot have grown since.
            return claims.finish(chosen.key, seen.commits(), deadline)
                    .thenCompose(tidy -> commit(chosen, commit, seen));
        }
        return commit(chosen, commit, seen);
    }

    private CompletableFuture<Boolean> commit(final Primary chosen, final Commit commit, final Cell seen) {
        final Write write = work.writes().get(chosen.key);
        final Predicate<Cell> isOpen = cell -> chosen.isClaimed ? cell.isClaimedBy(id) : cell.isFreeWithValueOf(seen);
        isEnding = true;
        // While the commit may still apply, even the claim of a read must stay.
        final Set<Key> held = new TreeSet<>(claimed);
        claimed.clear();
        return cells.changeOnce(chosen.key, cell -> isOpen.test(cell) ? cell.committing(commit, write) : cell, deadline)
                .whenComplete((isCommitted, failure) -> {
                    if (failure == null && isCommitted) {
                        held.remove(chosen.key);
                        commit.others().forEach(held::remove);
                        finishAside(chosen.key, commit);
                    }
                    if (failure == null || Futures.isNotApplied(failure)) {
                        claimed.addAll(held);
                    }
                });
    }

    private void finishAside(final Key key, final Commit commit) {
        if (!commit.others().isEmpty()) {
            final var unused = claims.finish(key, List.of(commit), cells.newDeadline());
        }
    }

    /** After its end: gives up the claims that write nothing, or that can no longer commit. Whoever meets one that stays does the same. */
    void release() {
        isEnding = true;
        for (final Key key : claimed) {
            final var unused = claims.settle(key, id, false, cells.newDeadline());
        }
        claimed.clear();
    }
}
