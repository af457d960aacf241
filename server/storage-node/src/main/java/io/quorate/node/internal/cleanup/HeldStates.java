package io.quorate.node.internal.cleanup;

import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.PurgeSteps;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.version.Versions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The states that all members have reported for a batch. Members go by their index in the ring. Not thread-safe. */
final class HeldStates {
    private static final byte[] NO_BYTES = {};

    private final RingSnapshot ring;
    private final Map<Name, OfKey> byName = new LinkedHashMap<>();

    /** Takes promises and tombstones. */
    HeldStates(final RingSnapshot ring, final List<PeerEntry> records) {
        this.ring = ring;
        for (final PeerEntry record : records) {
            byName.computeIfAbsent(new Name(record.key()), name -> new OfKey(record.key()))
                    .records
                    .add(record);
        }
    }

    /** Names the state of each key once, and as a tombstone if that is among the records. */
    List<PeerEntry> questions() {
        return keys().stream().map(OfKey::question).toList();
    }

    /** Only the keys of which a member is a replica; but at least one, since no key at all is another question. */
    List<PeerEntry> questionsForReplica(final String member) {
        final int index = ring.indexOf(member);
        final List<PeerEntry> own = keys().stream()
                .filter(key -> key.isReplica(index))
                .map(OfKey::question)
                .toList();
        return own.isEmpty() ? List.of(keys().iterator().next().question()) : own;
    }

    void add(final String member, final List<PeerEntry> held) {
        final int index = ring.indexOf(member);
        for (final PeerEntry record : held) {
            final OfKey key = byName.get(new Name(record.key()));
            if (key != null && AtomicNames.isPromise(record.key())) {
                key.hasYoungPromise = true;
            } else if (key != null) {
                key.states[index] = record;
            }
        }
    }

    Collection<OfKey> keys() {
        return byName.values();
    }

    /** The names of a promise and a state differ only in their last byte. It is comparable, since users choose keys, and so their hashes. */
    private static final class Name implements Comparable<Name> {
        private final byte[] bytes;

        Name(final byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public int compareTo(final Name other) {
            return Arrays.compare(bytes, 0, bytes.length - 1, other.bytes, 0, other.bytes.length - 1);
        }

        @Override
        public boolean equals(final @Nullable Object other) {
            return other instanceof Name name && compareTo(name) == 0;
        }

        @Override
        public int hashCode() {
            return (int) KeyHash.XXH3_64.hash(bytes, 0, bytes.length - 1);
        }
    }

    /** One key's due records, and its states. */
    final class OfKey {
        final List<PeerEntry> records = new ArrayList<>(2);

        private final @Nullable PeerEntry[] states = new PeerEntry[ring.nodeCount()];
        private final int slot;
        private boolean hasYoungPromise;

        private OfKey(final byte[] name) {
            this.slot = ring.slotOf(ring.hash(name, 0, name.length));
        }

        private PeerEntry question() {
            for (final PeerEntry record : records) {
                if (AtomicNames.isState(record.key())) {
                    return new PeerEntry(record.key(), true, 0, 0, NO_BYTES);
                }
            }
            return new PeerEntry(
                    AtomicNames.stateOf(AtomicNames.keyOf(records.get(0).key())), false, 0, 0, NO_BYTES);
        }

        boolean hasYoungPromise() {
            return hasYoungPromise;
        }

        boolean isNoneBehind(final PeerEntry record) {
            for (int member = 0; member < states.length; member++) {
                if (isBehind(member, record)) {
                    return false;
                }
            }
            return true;
        }

        /** A replica without a state is behind, since a page with an older value may be on its way there. */
        boolean isBehind(final int member, final PeerEntry record) {
            final PeerEntry state = states[member];
            return state == null
                    ? isReplica(member)
                    : Versions.compare(state.timestamp(), state.writerId(), record.timestamp(), record.writerId()) < 0;
        }

        /** Whether all replicas have the same state, or none, and no other member has another. */
        boolean isSameEverywhere() {
            return !isDamagedAnywhere() && !hasAny(state -> !isNoneBehind(state));
        }

        boolean hasAnyValue() {
            return hasAny(state -> !state.tombstone());
        }

        boolean isDamagedAnywhere() {
            return hasAny(state -> state.timestamp() == PurgeSteps.DAMAGED);
        }

        private boolean hasAny(final Predicate<PeerEntry> condition) {
            for (final PeerEntry state : states) {
                if (state != null && condition.test(state)) {
                    return true;
                }
            }
            return false;
        }

        boolean hasState(final int member) {
            return states[member] != null;
        }

        boolean mayHold(final int member) {
            return isReplica(member) || hasState(member);
        }

        private boolean isReplica(final int member) {
            return ring.rankOf(slot, member) >= 0;
        }
    }
}
