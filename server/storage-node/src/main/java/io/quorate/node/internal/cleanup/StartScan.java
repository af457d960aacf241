package io.quorate.node.internal.cleanup;

import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PageReader;

/**
 * Adds the records that a store had at its start to its {@link DueRecords}, slowly and once.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class StartScan {
    private static final int PAGE_KEYS = 1_000;

    /** The pause after a page, as a multiple of the time that the page took. */
    private static final int PAUSE_FACTOR = 3;

    private final LocalStore store;
    private final Peers peers;
    private boolean isNeeded;

    StartScan(final LocalStore store, final Peers peers) {
        this.store = store;
        this.peers = peers;
        this.isNeeded = store.mayHaveAtomicKeys() && store.engine().entryCount() > 0;
    }

    void begin() {
        if (isNeeded) {
            isNeeded = false;
            scanFrom(Range.ALL.start());
        }
    }

    private void scanFrom(final byte[] start) {
        final long beganNs = peers.nowNs();
        final PageReader.Page page;
        try {
            page = new PageReader(store).read(new Range(start, Range.ALL.end()), PAGE_KEYS, true);
        } catch (final IllegalStateException closed) {
            return;
        }
        page.entries().forEach(store.due()::note);
        final byte[] next = page.next();
        if (next != null) {
            peers.after(store.isNearlyFull() ? 0 : PAUSE_FACTOR * (peers.nowNs() - beganNs), () -> scanFrom(next));
        }
    }
}
