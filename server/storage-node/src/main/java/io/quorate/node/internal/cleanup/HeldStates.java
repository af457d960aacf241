package io.quorate.node.internal.cleanup;

import io.quorate.node.PeerEntry;
import io.quorate.node.internal.store.PurgeSteps;
import io.quorate.ring.AtomicNames;
import io.quorate.version.Versions;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The states that all members have reported for a batch. Its methods take a key's promise or tombstone. Not thread-safe. */
final class HeldStates {
    private final Members members;

    /** By key, then by member. */
    private final Map<byte[], Map<String, PeerEntry>> states = new TreeMap<>(HeldStates::compareKeys);

    private final Set<byte[]> withYoungPromise = new TreeSet<>(HeldStates::compareKeys);

    HeldStates(final Members members, final List<PeerEntry> own) {
        this.members = members;
        add(members.self(), own);
        members.answers().forEach((member, answer) -> add(member, answer.entries()));
    }

    /** Names the state of each key once, and as a tombstone if that is among the records. */
    static List<PeerEntry> questionsFor(final List<PeerEntry> records) {
        final Map<byte[], Boolean> hasTombstone = new TreeMap<>(HeldStates::compareKeys);
        records.forEach(
                record -> hasTombstone.merge(record.key(), AtomicNames.isState(record.key()), Boolean::logicalOr));
        return hasTombstone.entrySet().stream()
                .map(key -> new PeerEntry(
                        AtomicNames.stateOf(AtomicNames.keyOf(key.getKey())), key.getValue(), 0, 0, new byte[0]))
                .toList();
    }

    /** The names of a promise and a state differ only in their last byte. */
    private static int compareKeys(final byte[] one, final byte[] other) {
        return Arrays.compare(one, 0, one.length - 1, other, 0, other.length - 1);
    }

    private void add(final String member, final List<PeerEntry> held) {
        for (final PeerEntry record : held) {
            if (AtomicNames.isPromise(record.key())) {
                withYoungPromise.add(record.key());
            } else {
                states.computeIfAbsent(record.key(), key -> new TreeMap<>()).put(member, record);
            }
        }
    }

    boolean hasYoungPromise(final PeerEntry record) {
        return withYoungPromise.contains(record.key());
    }

    private Map<String, PeerEntry> statesOf(final PeerEntry record) {
        return states.getOrDefault(record.key(), Collections.emptyMap());
    }

    boolean isNoneBehind(final PeerEntry record) {
        return members.ring().nodes().stream().noneMatch(node -> isBehind(node.name(), record));
    }

    /** A replica without a state is behind, since a page with an older value may be on its way there. */
    boolean isBehind(final String member, final PeerEntry record) {
        final PeerEntry state = statesOf(record).get(member);
        return state == null
                ? members.isReplica(member, record.key())
                : Versions.compare(state.timestamp(), state.writerId(), record.timestamp(), record.writerId()) < 0;
    }

    /** Whether all replicas have the same state, or none, and no other member has another. */
    boolean isSameEverywhere(final PeerEntry record) {
        return !isDamagedAnywhere(record) && statesOf(record).values().stream().allMatch(this::isNoneBehind);
    }

    boolean hasAnyValue(final PeerEntry record) {
        return !statesOf(record).values().stream().allMatch(PeerEntry::tombstone);
    }

    boolean isDamagedAnywhere(final PeerEntry record) {
        return statesOf(record).values().stream().anyMatch(state -> state.timestamp() == PurgeSteps.DAMAGED);
    }

    boolean hasState(final String member, final PeerEntry record) {
        return statesOf(record).containsKey(member);
    }

    boolean mayHold(final String member, final PeerEntry record) {
        return members.isReplica(member, record.key()) || hasState(member, record);
    }
}
