package io.quorate.call.internal;

import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.bulk.BulkBudget;
import io.quorate.engine.internal.bulk.BulkBudget.Portion;
import org.jspecify.annotations.Nullable;

/**
 * Gets a batch's next keys their turn in the client's {@link BulkBudget}.
 *
 * <p><b>Threads.</b> The thread that pumps the batch, but for {@link #bytesOf}.
 */
final class BatchTurns {

    /** A batch of so few bytes, with all copies, is no more work than a single call. So it waits for no other, and an overload sheds it as one. */
    private static final long SMALL_BATCH_BYTES = 32 << 10;

    /** So many keys share one turn. Under overload, all such batches would otherwise be half done, and none would end. */
    private static final int FEW_KEYS = 16;

    /** With several portions under way, the link carries one while another waits for its answers. */
    private static final int PORTIONS_PER_SHARE = 2;

    final BulkBudget budget;
    private final BatchEntries<?, ?> entries;
    private final int copies;
    private final int keyOverheadBytes;
    private final long timeoutNs;
    private final Runnable onTurn;
    private @Nullable Portion next;
    private int nextKeys;
    private boolean hasBegun;
    private long backlogBytes;
    private long askedReplyBytes;

    BatchTurns(
            final BulkBudget budget,
            final BatchEntries<?, ?> entries,
            final int copies,
            final int keyOverheadBytes,
            final long timeoutNs,
            final Runnable onTurn) {
        this.budget = budget;
        this.entries = entries;
        this.copies = copies;
        this.keyOverheadBytes = keyOverheadBytes;
        this.timeoutNs = timeoutNs;
        this.onTurn = onTurn;
    }

    /** Of so many keys, whose requests or replies have so many bytes. */
    long bytesOf(final int keys, final long dataBytes) {
        return copies * (dataBytes + (long) keys * keyOverheadBytes);
    }

    /** {@code replyBytes} is what the reply of each key may have. */
    long bytesOf(final int index, final int keys, final long replyBytes) {
        long bytes = 0;
        for (int i = index; i < index + keys; i++) {
            bytes += keyBytes(i, replyBytes);
        }
        return bytes;
    }

    /** Until a reply has shown how large the values are, a key goes alone. */
    private long keyBytes(final int index, final long replyBytes) {
        return replyBytes == BulkBudget.UNKNOWN
                ? budget.limitBytes()
                : bytesOf(1, Math.max(entries.length(index), replyBytes));
    }

    boolean isSmall(final long replyBytes) {
        return entries.size() == 1
                || (replyBytes != BulkBudget.UNKNOWN
                        && bytesOf(entries.size(), 0) <= SMALL_BATCH_BYTES
                        && bytesOf(0, entries.size(), replyBytes) <= SMALL_BATCH_BYTES);
    }

    /** Returns how many keys from this index on may start, or 0 if they must wait. */
    int await(final int index, final int mostKeys, final long replyBytes) {
        if (next != null && replyBytes != askedReplyBytes && replyBytes > 2 * askedReplyBytes && next.isDue()) {
            // It has asked for too little, by what the replies have shown meanwhile.
            withdraw();
        }
        if (next == null) {
            final long mostBytes = budget.shareBytes() / PORTIONS_PER_SHARE;
            final int last = index + Math.min(Math.min(mostKeys, Chunk.MAX_KEYS), entries.size() - index);
            long bytes = keyBytes(index, replyBytes);
            for (nextKeys = 1; index + nextKeys < last && entries.length(index) <= Chunk.MAX_ENTRY_BYTES; nextKeys++) {
                final long added = keyBytes(index + nextKeys, replyBytes);
                if (bytes + added > mostBytes) {
                    break;
                }
                bytes += added;
            }
            askedReplyBytes = replyBytes;
            next = budget.ask(bytes, timeoutNs, onTurn, hasBegun && entries.size() <= FEW_KEYS);
        }
        if (next.isDue()) {
            return nextKeys;
        }
        if (!hasBegun && backlogBytes == 0) {
            // Of a long batch, only so many keys would have been in flight.
            backlogBytes = bytesOf(0, Math.min(entries.size(), Chunk.MAX_KEYS), Math.max(0, replyBytes)) / copies;
            budget.backlogBytes().addAndGet(backlogBytes);
        }
        return 0;
    }

    /** Starts the portion whose turn it is. Keys that have needed no turn have none, unless they {@code mayBeRepeated}. */
    @Nullable
    Portion start(final int index, final int keys, final long replyBytes, final boolean mayBeRepeated) {
        final Portion portion = next == null && mayBeRepeated ? budget.take(timeoutNs) : next;
        next = null;
        hasBegun = true;
        leaveBacklog();
        if (portion != null) {
            portion.start(keys, bytesOf(index, keys, replyBytes));
        }
        return portion;
    }

    /** Gives up its turn, or its place in the queue. */
    void withdraw() {
        final Portion portion = next;
        next = null;
        leaveBacklog();
        if (portion != null) {
            portion.withdraw();
        }
    }

    private void leaveBacklog() {
        if (backlogBytes != 0) {
            budget.backlogBytes().addAndGet(-backlogBytes);
            backlogBytes = 0;
        }
    }
}
