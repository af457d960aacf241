package io.quorate.node.internal;

import io.quorate.node.StorageNode;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.Expiry;
import io.quorate.node.internal.store.PageReader;
import io.quorate.node.internal.store.PurgeSteps;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.Standing;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.List;

/**
 * Frees the space of atomic keys on nodes that share one process and one clock, and have no {@link StoreSync}.
 *
 * <p><b>Guarantee.</b> A promise or tombstone goes only if no node has a value of its key, and all have refused ballots of its age since the
 * end of the pass before. Pause between passes, so that the writes that were admitted until then have ended.
 *
 * <p><b>Threads.</b> One at a time, except {@link #admit}. May wait for reads from the disk.
 */
public final class InProcessSweep {
    private static final int PAGE_KEYS = 200;

    /** How long a key remembers the fate of a change. */
    private static final long GRACE_MS = 60_000;

    private volatile long floor;
    private long nextFloor;
    private int position;
    private byte[] from = Range.ALL.start();

    /** Creates a sweep that has freed nothing. */
    public InProcessSweep() {}

    /**
     * Makes a node refuse the ballots whose promises may be gone.
     *
     * @param node a node that is about to start
     */
    public void admit(final StorageNode node) {
        Nodes.partsOf(node).store().ballots().set(floor);
    }

    /**
     * Sweeps the next page of keys.
     *
     * @param nodes the nodes that run
     * @param areAll whether no other may come back with its data; otherwise only expired values are freed
     * @return false if the pass has ended; the next call begins another
     * @throws IllegalStateException if a node is closed meanwhile, or cannot be read
     */
    public boolean step(final List<StorageNode> nodes, final boolean areAll) {
        if (position >= nodes.size() || nodes.stream().anyMatch(node -> node.standing() != Standing.VOTES)) {
            position = 0;
            from = Range.ALL.start();
            floor = nextFloor;
            nodes.forEach(this::admit);
            return false;
        }
        // A node may have been starting while the floor rose.
        final boolean mayPurge = areAll
                && nodes.stream()
                        .allMatch(node -> Nodes.partsOf(node).store().ballots().get() == floor);
        final StorageNode node = nodes.get(position);
        final PageReader.Page page = Nodes.partsOf(node).store().mayHaveAtomicKeys()
                ? new PageReader(Nodes.partsOf(node).store())
                        .readSome(
                                new Range(from, Range.ALL.end()),
                                PAGE_KEYS,
                                entry -> AtomicNames.isReserved(entry.key(), 0, entry.key().length))
                : PageReader.Page.NONE;
        final byte[] next = page.next();
        from = next == null ? Range.ALL.start() : next;
        position += next == null ? 1 : 0;
        for (final PeerEntry entry : page.entries()) {
            if (!entry.tombstone()) {
                expire(node, entry);
            } else if (Nodes.partsOf(node).wallMs() - HybridLogicalClock.wallMsOf(entry.timestamp()) > GRACE_MS
                    && isDead(entry, nodes)) {
                nextFloor = Math.max(nextFloor, entry.timestamp());
                if (mayPurge && entry.timestamp() <= floor && !hasYoungPromise(entry, nodes)) {
                    Nodes.partsOf(node).store().dropAll(List.of(entry), tally -> {});
                }
            }
        }
        return true;
    }

    private static void expire(final StorageNode node, final PeerEntry state) {
        if (AtomicStates.expiresAtMs(state.value()) <= Nodes.partsOf(node).wallMs()) {
            put(node, Expiry.tombstoneOf(state.key(), state.timestamp(), state.writerId()));
        }
    }

    /** Whether no node has a value of a record's key. One that has gets the state's tombstone, in case it has missed that. */
    private static boolean isDead(final PeerEntry entry, final List<StorageNode> nodes) {
        final PeerEntry state =
                new PeerEntry(AtomicNames.stateOf(AtomicNames.keyOf(entry.key())), true, 0, 0, entry.value());
        for (final StorageNode node : nodes) {
            final List<PeerEntry> held = new ArrayList<>(1);
            Nodes.partsOf(node).store().lookUp(List.of(state), held);
            if (!held.isEmpty() && !held.get(0).tombstone()) {
                if (AtomicNames.isState(entry.key())) {
                    put(node, entry);
                }
                return false;
            }
        }
        return true;
    }

    /** Such a round may have read the old value at a node that was behind, and must still meet the tombstone. */
    private boolean hasYoungPromise(final PeerEntry entry, final List<StorageNode> nodes) {
        final List<PeerEntry> promises = new ArrayList<>();
        nodes.forEach(node -> new PurgeSteps(Nodes.partsOf(node).store()).addYoungPromise(entry, floor, promises));
        return !promises.isEmpty();
    }

    /** Does not wait: the next pass repeats a write that has failed. */
    private static void put(final StorageNode node, final PeerEntry entry) {
        StoreTally.run(List.of(entry), Nodes.partsOf(node).store()::put, tally -> {});
    }
}
