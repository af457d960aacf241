package io.quorate.node.internal.cleanup;

import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PageReader;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.RingSnapshot;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces every expired value of a store now. It reads all records, since the index of due ones is incomplete for a while after a start.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class ExpiryWalk {
    private static final int PAGE_KEYS = 1_000;

    private final LocalStore store;
    private final Peers peers;
    private final ExpirySweep sweep;
    private final Consumer<@Nullable String> onEnd;

    private ExpiryWalk(final LocalStore store, final Peers peers, final Consumer<@Nullable String> onEnd) {
        this.store = store;
        this.peers = peers;
        this.sweep = new ExpirySweep(store);
        this.onEnd = onEnd;
    }

    /** {@code onEnd} gets null, or why values may be left. */
    public static void run(
            final LocalStore store,
            final Peers peers,
            final RingSnapshot ring,
            final Consumer<@Nullable String> onEnd) {
        if (store.mayHaveAtomicKeys()) {
            Members.ask(
                    peers,
                    ring,
                    store.config().selfName(),
                    member -> new PeerRequest.Handshake(false),
                    new ExpiryWalk(store, peers, onEnd)::begin);
        } else {
            onEnd.accept(null);
        }
    }

    private void begin(final Members members) {
        final List<String> silent = members.others().stream()
                .filter(member -> !members.answers().containsKey(member))
                .toList();
        if (silent.isEmpty()) {
            sweep.noteClocks(members);
            walkFrom(Range.ALL.start(), members);
        } else {
            onEnd.accept(
                    "it gets no answer from " + String.join(", ", silent) + ": check the network between the nodes");
        }
    }

    private void walkFrom(final byte[] start, final Members members) {
        final long beganNs = peers.nowNs();
        try {
            final PageReader.Page page = new PageReader(store).read(new Range(start, Range.ALL.end()), PAGE_KEYS, true);
            // It leaves the processor and the disk to clients for as long as it has read.
            final long pauseNs = peers.nowNs() - beganNs;
            sweep.expire(page.entries(), members, tally -> peers.after(pauseNs, () -> afterPage(page, tally, members)));
        } catch (final RuntimeException | OutOfMemoryError e) {
            onEnd.accept("it cannot go through its records now: " + e);
        }
    }

    private void afterPage(final PageReader.Page page, final StoreTally tally, final Members members) {
        final byte[] next = page.next();
        if (page.isDamaged()) {
            onEnd.accept("it has damaged records: start it with an empty directory");
        } else if (tally.refusedCount() > 0) {
            onEnd.accept(tally.whyRefused());
        } else if (next == null) {
            onEnd.accept(null);
        } else {
            walkFrom(next, members);
        }
    }
}
