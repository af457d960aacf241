package io.quorate.node.internal.store;

import io.quorate.node.StorageEngine;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.fields.ShareMarks;
import io.quorate.transport.internal.fields.SpaceShare;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The shares of a store's space that are used up, and the records that its comparisons therefore leave out. Otherwise a small replica would copy
 * from larger ones what it has just refused their clients.
 *
 * <p><b>Why it is safe.</b> The store stays as its refusal has left it: a majority has each acknowledged write, and outvotes it. It always takes
 * tombstones, so an older value ends with the newer one at the latest. A rebuild and a change of members leave nothing out, since votes rely on them.
 *
 * @param flags the {@link SpaceShare#flag} of each full share
 */
public record FullShares(int flags) {

    public static FullShares of(final StorageEngine engine) {
        final long usedBytes = engine.usedBytes();
        final long allowedBytes = engine.allowedBytes();
        return new FullShares((SpaceShare.CACHE.hasSpace(usedBytes, allowedBytes) ? 0 : SpaceShare.CACHE.flag())
                | (SpaceShare.LIMITER.hasSpace(usedBytes, allowedBytes) ? 0 : SpaceShare.LIMITER.flag()));
    }

    /** Whether a store leaves a pulled record out. May wait for the disk. */
    public boolean leavesOut(final PeerEntry pulled, final LocalStore store) {
        if (flags == 0) {
            return false;
        }
        if (AtomicNames.isPromise(pulled.key())) {
            // It is no write, and does not tell its share. Each window of a rate limiter has one.
            return heldLength(pulled.key(), store) < 0;
        }
        final SpaceShare share = fullShareOf(pulled.key(), ByteBuffer.wrap(pulled.value()), 0, pulled.value().length);
        if (share == null) {
            return false;
        }
        final int heldLength = heldLength(pulled.key(), store);
        // As for clients, a window that has begun keeps counting.
        return heldLength < 0 || (share == SpaceShare.CACHE && heldLength < AtomicStates.valueLength(pulled.value()));
    }

    /** Whether a record that it {@linkplain #leavesOut leaves out} would have replaced a value. */
    public static boolean holdsValueOf(final PeerEntry pulled, final LocalStore store) {
        return heldLength(pulled.key(), store) >= 0;
    }

    /** Whether a peer need not even send a record to a store that has listed this version of its key, or none. */
    boolean spares(final byte[] name, final ReplicaReply record, final @Nullable PeerEntry listed) {
        return flags != 0
                && (listed == null || listed.tombstone())
                && fullShareOf(name, record.bytes(), record.valueOffset(), record.valueLength()) != null;
    }

    private @Nullable SpaceShare fullShareOf(
            final byte[] name, final ByteBuffer bytes, final int offset, final int length) {
        final SpaceShare share = AtomicNames.isState(name) ? ShareMarks.shareOf(bytes, offset, length) : null;
        return share != null && (flags & share.flag()) != 0 ? share : null;
    }

    /** The length of the user's value that the store holds for the atomic key of a record; -1 if it holds none. */
    private static int heldLength(final byte[] name, final LocalStore store) {
        final List<PeerEntry> held = new ArrayList<>(1);
        try {
            store.readOne(AtomicNames.stateOf(AtomicNames.keyOf(name)), true, held);
        } catch (final IllegalStateException damagedOrClosed) {
            // The write goes ahead, and reports the fault.
            return Integer.MAX_VALUE;
        }
        return held.isEmpty() ? -1 : AtomicStates.valueLength(held.get(0).value());
    }
}
