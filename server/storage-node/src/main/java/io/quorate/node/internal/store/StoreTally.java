package io.quorate.node.internal.store;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes a page of entries, and counts the outcomes. The callback runs on any thread, once all writes have ended. */
public final class StoreTally implements ReplySink {
    private final AtomicInteger left;
    private final AtomicInteger changed = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final AtomicInteger damaged = new AtomicInteger();
    private final Consumer<StoreTally> callback;
    private volatile boolean lacksSpace;

    private StoreTally(final int count, final Consumer<StoreTally> callback) {
        this.left = new AtomicInteger(count);
        this.callback = callback;
    }

    public static void run(
            final List<PeerEntry> entries,
            final BiConsumer<PeerEntry, ReplySink> store,
            final Consumer<StoreTally> callback) {
        // One extra count, so that an empty page ends too.
        final StoreTally tally = new StoreTally(entries.size() + 1, callback);
        entries.forEach(entry -> store.accept(entry, tally));
        tally.ended();
    }

    public int changedCount() {
        return changed.get();
    }

    public int refusedCount() {
        return refused.get();
    }

    /** How many writes were refused for good, because the held record is damaged. */
    public int damagedCount() {
        return damaged.get();
    }

    /** Whether a write was refused for lack of space. Other refusals usually pass soon. */
    public boolean lacksSpace() {
        return lacksSpace;
    }

    /** For operators, once the engine keeps refusing pulled records. */
    public String whyRefused() {
        return "this node cannot store its keys"
                + (lacksSpace ? ", since it is full: delete keys, or give it more space" : "");
    }

    @Override
    public void onReply(final NodeReply reply) {
        changed.addAndGet(reply.result() == ReplicaReply.STORED ? 1 : 0);
        ended();
    }

    @Override
    public void onFailure(final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
        refused.incrementAndGet();
        if (reply.lackedSpace()) {
            lacksSpace = true;
        }
        damaged.addAndGet(fate == ReplicaListener.REFUSED ? 1 : 0);
        ended();
    }

    private void ended() {
        if (left.decrementAndGet() == 0) {
            callback.accept(this);
        }
    }
}
