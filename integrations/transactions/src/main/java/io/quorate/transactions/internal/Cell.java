package io.quorate.transactions.internal;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is stored for a transactional key. Each step of the protocol is a function from one cell to the next, and returns the same object if it
 * changes nothing.
 *
 * @param stamp changes with the value, and whenever the open attempts with this primary are aborted; it never repeats
 * @param value null if the key has none
 * @param claim of an attempt that may be open, committed or aborted
 * @param commits those with this primary whose writes may not be settled yet
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Cell(
        UUID stamp, byte @Nullable [] value, @Nullable Claim claim, List<Commit> commits) {
    static final Cell NONE = new Cell(new UUID(0, 0), null, null, List.of());

    /**
     * What an attempt writes to a key.
     *
     * @param value null for a delete
     */
    public record Write(byte @Nullable [] value) {}

    /**
     * Keeps a key as it is until its attempt is decided.
     *
     * @param id of the attempt
     * @param primaryStamp the attempt is open while its primary has this stamp
     * @param ageMs how long its transaction had been running
     * @param graceMs how long rivals leave it alone
     * @param write null if the attempt only reads the key
     */
    public record Claim(
            UUID id,
            Key primary,
            UUID primaryStamp,
            int ageMs,
            int graceMs,
            @Nullable Write write) {}

    /**
     * Proves that an attempt has committed.
     *
     * @param others the keys that it writes beside its primary
     */
    public record Commit(UUID id, List<Key> others) {}

    /** What a primary says of a claim that was read before it. */
    enum Fate {
        OPEN,
        COMMITTED,
        /** Aborted, or committed and settled since. If the key still has the claim, it is aborted. */
        GONE
    }

    Fate fateOf(final Claim other) {
        if (stamp.equals(other.primaryStamp)) {
            return Fate.OPEN;
        }
        return commits.stream().anyMatch(commit -> commit.id.equals(other.id)) ? Fate.COMMITTED : Fate.GONE;
    }

    /** On a primary: an attempt renews only its claim here. */
    Claim latestOf(final Claim other) {
        return claim != null && claim.id.equals(other.id) ? claim : other;
    }

    boolean isEmpty() {
        return value == null && claim == null && commits.isEmpty();
    }

    boolean isClaimedBy(final UUID id) {
        return claim != null && claim.id.equals(id);
    }

    /** An absent key may have come and gone in between. */
    boolean hasValueOf(final Cell earlier) {
        return earlier.value == null ? value == null : stamp.equals(earlier.stamp);
    }

    boolean isFreeWithValueOf(final Cell earlier) {
        return claim == null && hasValueOf(earlier);
    }

    Cell claimed(final Claim next) {
        return new Cell(stamp, value, next, commits);
    }

    /** The claim of a primary. Its new stamp aborts all other attempts with this primary, and gives an absent key one. */
    Cell claimedAsPrimary(final Claim next) {
        return new Cell(next.primaryStamp, value, next, commits);
    }

    /** Ends the claim of an attempt that is decided, if the cell still has it. */
    public Cell settled(final UUID id, final boolean isCommitted) {
        if (claim == null || !claim.id.equals(id)) {
            return this;
        }
        return isCommitted && claim.write != null
                ? new Cell(id, claim.write.value, null, commits)
                : new Cell(stamp, value, null, commits);
    }

    /** On a primary: aborts the attempt of a claim, unless that is decided. */
    Cell aborting(final Claim other, final UUID newStamp) {
        return fateOf(other) == Fate.OPEN ? new Cell(newStamp, value, claim, commits).settled(other.id, false) : this;
    }

    /** On a primary: commits an attempt. */
    Cell committing(final Commit commit, final @Nullable Write write) {
        final List<Commit> all = commit.others.isEmpty()
                ? commits
                : Stream.concat(commits.stream(), Stream.of(commit)).toList();
        return new Cell(commit.id, write == null ? value : write.value, null, all);
    }

    /** On a primary: drops commits that are settled. The stamp stays, so that this aborts nobody. */
    Cell forgetting(final List<Commit> settled) {
        final List<Commit> rest =
                commits.stream().filter(commit -> !settled.contains(commit)).toList();
        return rest.size() == commits.size() ? this : new Cell(stamp, value, claim, rest);
    }
}
