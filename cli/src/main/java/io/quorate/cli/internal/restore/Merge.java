package io.quorate.cli.internal.restore;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.KeyHash;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.version.Versions;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Merges the copies of one cluster, and returns the highest version of each key. It keeps one record per copy in
 * memory.
 *
 * <p><b>Why no deleted key comes back.</b> A tombstone is a version like any other, and wins against the values that it
 * has deleted. That leaves two risks:
 *
 * <ul>
 *   <li>A member keeps keys that it no longer owns, and misses their deletes. Such records are left out.
 *   <li>An older copy has the value, and the cluster had purged the tombstone before the newer copies were made. Then
 *       the newer copies lack a value that is older than the grace period. If a read quorum of replicas lacks it, it
 *       was deleted or never acknowledged. If fewer lack it, they may simply have missed the write, so the key is
 *       doubtful.
 * </ul>
 *
 * <p>Atomic keys are purged within minutes, so the backups of one night often differ like that. Such a key keeps the value
 * that it had in the older backup, which is all that a restore promises.
 */
final class Merge {

    /** The verdict of the copies on a key. */
    enum Fate {
        /** This is the key's latest version. */
        CERTAIN,

        /** An atomic key that may have been deleted between backups of one day. It is restored by default. */
        CHANGING,
        /** The key may have been deleted since this version. */
        DOUBTFUL,

        /** The cluster to restore into has had this atomic key, and would not remember its delete. */
        FORGOTTEN,
        /** The key has been deleted since this version. */
        DELETED
    }

    /** A key with its highest version. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Merged(byte[] position, PeerEntry record, Fate fate) {}

    /** The next record of a copy. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Head(Copy copy, long token, byte[] position, PeerEntry record) {}

    private static final long SAME_DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final Predicate<PeerEntry> isForgotten;
    private final Source source;
    private final KeyHash hash;
    private final byte[] after;
    private final PriorityQueue<Head> heads =
            new PriorityQueue<>((one, other) -> Arrays.compareUnsigned(one.position(), other.position()));
    private long unownedCount;

    /** Starts after a position; the empty position precedes all keys. */
    Merge(final Source source, final byte[] after, final Predicate<PeerEntry> isForgotten) throws IOException {
        this.isForgotten = isForgotten;
        this.source = source;
        this.hash = source.hash();
        this.after = after;
        for (final Copy copy : source.copies()) {
            copy.records().seek(after, copy::noteDamage);
            advance(copy, null);
        }
    }

    /** Returns the next key, or null at the end. */
    @Nullable
    Merged next() throws IOException {
        Head highest = heads.peek();
        if (highest == null) {
            return null;
        }
        final byte[] position = highest.position();
        final List<Copy> holders = new ArrayList<>();
        while (!heads.isEmpty() && Arrays.equals(heads.element().position(), position)) {
            final Head head = heads.remove();
            holders.add(head.copy());
            highest = isHigher(head.record(), highest.record()) ? head : highest;
            advance(head.copy(), position);
        }
        final Fate fate = fateOf(highest, holders);
        return new Merged(
                position,
                highest.record(),
                fate != Fate.DELETED && isForgotten.test(highest.record()) ? Fate.FORGOTTEN : fate);
    }

    /** {@return how many records were left out so far because their member did not own them} */
    long unownedCount() {
        return unownedCount;
    }

    private void advance(final Copy copy, final byte @Nullable [] previous) throws IOException {
        for (PeerEntry record = copy.records().next();
                record != null;
                record = copy.records().next()) {
            final long token = hash.hash(record.key(), 0, record.key().length);
            if (AtomicNames.isReserved(record.key(), 0, record.key().length)
                    && copy.records().isPlain(token)) {
                noteReserved(copy, record);
                continue;
            }
            final byte[] position = RingPlace.of(token, record.key(), record.key().length);
            if (previous != null && Arrays.compareUnsigned(position, previous) <= 0) {
                throw new IOException(copy.name() + " does not list its keys in the same order as the others");
            }
            if (Arrays.compareUnsigned(position, after) <= 0) {
                continue;
            }
            if (copy.rankAt(token) >= 0) {
                heads.add(new Head(copy, token, position, record));
                return;
            }
            unownedCount++;
        }
    }

    private void noteReserved(final Copy copy, final PeerEntry record) {
        // The older release hashed the whole key. Today's hash ignores one reserved suffix, so append another to get
        // the old token.
        final byte[] padded = AtomicNames.stateOf(record.key());
        if (copy.rankAt(hash.hash(padded, 0, padded.length)) < 0) {
            unownedCount++;
        } else {
            source.reservedKeys().merge(record.key(), record, (one, other) -> isHigher(one, other) ? one : other);
        }
    }

    private static boolean isHigher(final PeerEntry one, final PeerEntry other) {
        return Versions.compare(one.timestamp(), one.writerId(), other.timestamp(), other.writerId()) > 0;
    }

    private Fate fateOf(final Head highest, final List<Copy> holders) {
        if (highest.record().tombstone() || holders.size() == source.copies().size()) {
            return Fate.CERTAIN;
        }
        if (AtomicNames.isState(highest.record().key())) {
            return fateOfState(highest, holders);
        }
        final List<Copy> witnesses = new ArrayList<>();
        for (final Copy copy : source.copies()) {
            if (!holders.contains(copy) && mayHavePurgedKey(copy, highest, holders)) {
                witnesses.add(copy);
            }
        }
        if (witnesses.isEmpty()) {
            return Fate.CERTAIN;
        }
        witnesses.removeIf(witness -> !witness.age().isExact());
        final boolean isOrderKnown =
                holders.stream().allMatch(holder -> holder.age().isExact());
        return isOrderKnown && Coverage.membersAt(witnesses, highest.token()).size() >= source.neededPlainCopies()
                ? Fate.DELETED
                : Fate.DOUBTFUL;
    }

    /** A store refuses the ballots that it may have purged. So a witness cannot get this state later, whichever copy is older. */
    private Fate fateOfState(final Head state, final List<Copy> holders) {
        final List<Copy> witnesses = source.copies().stream()
                .filter(copy -> !holders.contains(copy)
                        && copy.vouchesFor(state.token())
                        && RecordImport.mayBeDeleted(
                                state.record(),
                                copy.age().atomicPurgedUpTo(),
                                copy.age().timeMs()))
                .toList();
        if (witnesses.isEmpty()) {
            return Fate.CERTAIN;
        }
        if (Coverage.membersAt(witnesses, state.token()).size() >= source.neededCopies()) {
            return Fate.DELETED;
        }
        return newestMs(witnesses) - newestMs(holders) > SAME_DAY_MS ? Fate.DOUBTFUL : Fate.CHANGING;
    }

    /** Copying a folder may renew the dates of its files, but not its floor. */
    private static long timeMsOf(final Copy.Age age) {
        return age.isExact() || age.atomicPurgedUpTo() == 0
                ? age.timeMs()
                : HybridLogicalClock.wallMsOf(age.atomicPurgedUpTo());
    }

    private static long newestMs(final List<Copy> copies) {
        return copies.stream().mapToLong(copy -> timeMsOf(copy.age())).max().orElseThrow();
    }

    /**
     * Whether a copy may lack a key because the key was deleted, and its tombstone purged, after the holders' copies
     * were made.
     */
    private static boolean mayHavePurgedKey(final Copy copy, final Head value, final List<Copy> holders) {
        final long timeMs = copy.age().timeMs();
        return timeMs - HybridLogicalClock.wallMsOf(value.record().timestamp())
                        > copy.age().graceMs()
                && copy.vouchesFor(value.token())
                && holders.stream()
                        .noneMatch(
                                holder -> holder.age().isExact() && holder.age().timeMs() > timeMs);
    }
}
