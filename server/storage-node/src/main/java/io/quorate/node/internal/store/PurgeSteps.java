package io.quorate.node.internal.store;

import io.quorate.node.Reserve;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.internal.AtomicNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Does the {@link PurgeStep}s on one store, for its own purge and for those of its peers.
 *
 * <p><b>Threads.</b> Thread-safe. Only the reads wait for the disk.
 */
public final class PurgeSteps {
    /** The timestamp that stands for a state that cannot be read. */
    public static final long DAMAGED = 0;

    private final LocalStore store;

    public PurgeSteps(final LocalStore store) {
        this.store = store;
    }

    /**
     * The versions that the store holds of some states. For those that are asked for as tombstones, it adds promises above the floor.
     *
     * @return null while a write up to the floor may still be in flight
     */
    public @Nullable List<PeerEntry> confirm(final List<PeerEntry> states, final long floor) {
        if (!store.ballots().hasSettledAt(floor)) {
            return null;
        }
        final int mark = store.ballots().endedOldWrites();
        final List<PeerEntry> held = new ArrayList<>();
        for (final PeerEntry state : states) {
            try {
                store.readVersion(state.key(), held);
                if (state.tombstone()) {
                    addYoungPromise(state, floor, held);
                }
            } catch (final IllegalStateException damaged) {
                // It may be any value, so it counts as the oldest. Other keys must not wait for it.
                held.add(new PeerEntry(state.key(), false, DAMAGED, 0, new byte[0]));
            }
        }
        return store.ballots().begunOldWrites() == mark ? held : null;
    }

    /** Call it after the state is read: a prepare that has read an older state has stored its promise before that. */
    public void addYoungPromise(final PeerEntry state, final long floor, final List<PeerEntry> held) {
        final int count = held.size();
        store.readVersion(AtomicNames.promiseOf(AtomicNames.keyOf(state.key())), held);
        if (held.size() > count && mayPurge(held.get(count), floor)) {
            held.remove(count);
        }
    }

    /** Whether the store has a readable record with this one's key. */
    public boolean hasRecordOf(final PeerEntry record) {
        final List<PeerEntry> held = new ArrayList<>();
        try {
            store.readOne(record.key(), false, held);
        } catch (final IllegalStateException damagedOrClosed) {
            return false;
        }
        return !held.isEmpty();
    }

    /** Does not wait: the next purge asks for them. */
    public void store(final List<PeerEntry> tombstones, final long floor) {
        StoreTally.run(
                upTo(floor, tombstones), (tombstone, sink) -> store.put(tombstone, Reserve.ALL, sink), tally -> {});
    }

    public void drop(final List<PeerEntry> records, final long floor, final Consumer<StoreTally> then) {
        store.dropAll(upTo(floor, records), then);
    }

    private static List<PeerEntry> upTo(final long floor, final List<PeerEntry> records) {
        return records.stream().filter(record -> mayPurge(record, floor)).toList();
    }

    /** Whether a record is a promise or a tombstone of an atomic key, and not above the floor. */
    public static boolean mayPurge(final PeerEntry record, final long floor) {
        return record.tombstone()
                && AtomicNames.isReserved(record.key(), 0, record.key().length)
                && Long.compareUnsigned(record.timestamp(), floor) <= 0;
    }
}
