package io.quorate.engine.internal.operation;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * The right to answer the caller of a slot's operation. Usually the owner takes it. The watchdog, or a caller that
 * cancels, may be first. One word settles that race, and whether a write may leave:
 *
 * <ul>
 *   <li><b>One answer.</b> Only the thread that clears {@code OPEN} calls the handler.
 *   <li><b>"Not applied" stays true.</b> The owner sets {@code MAY_APPLY} before a write's first send, which it can only
 *       while the word is open. So if an outsider closes a word without that bit, the write never leaves.
 *   <li><b>No stale answer.</b> An outsider reads the word, then the slot's fields, and then swaps the word. Each
 *       operation has its own number in the word, and its owner closes the word before it clears the fields. So the swap
 *       succeeds only if the fields were that operation's.
 * </ul>
 *
 * <p><b>Allocation.</b> None.
 */
final class AnswerRight {
    private static final long OPEN = 1;
    private static final long MAY_APPLY = 2;

    /** The owner has counted the operation's end, and is telling the listener, which may block. */
    private static final long COUNTED = 4;

    private static final long FLAGS = OPEN | MAY_APPLY | COUNTED;

    private static final VarHandle WORD = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "word", VarHandle.class, AnswerRight.class, long.class);
    private static final VarHandle DEADLINE = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "deadlineNs", VarHandle.class, AnswerRight.class, long.class);

    @SuppressWarnings("unused") // through WORD
    private long word;

    @SuppressWarnings("unused") // through DEADLINE
    private long deadlineNs;

    // ---- the caller, and then the owner

    /** Publishes a slot that is filled. */
    void open(final long newDeadlineNs, final boolean wasSentBefore) {
        deadlineNs(newDeadlineNs);
        WORD.setRelease(this, ((read() | FLAGS) + 1) | OPEN | (wasSentBefore ? MAY_APPLY : 0));
    }

    void deadlineNs(final long newDeadlineNs) {
        DEADLINE.setOpaque(this, newDeadlineNs);
    }

    /** Publishes a write's version. If this returns false, the write must not be sent. */
    boolean tryAllowWrite() {
        return tryAdd(MAY_APPLY);
    }

    /** Returns whether the owner is the one to count the operation's end. */
    boolean tryCount() {
        return tryAdd(COUNTED);
    }

    private boolean tryAdd(final long flag) {
        final long seen = read();
        return isOpen(seen) && WORD.compareAndSet(this, seen, seen | flag);
    }

    // ---- any thread

    long read() {
        return (long) WORD.getAcquire(this);
    }

    /** Takes the right, unless the word has changed since it was {@link #read}. */
    boolean tryTake(final long seen) {
        return isOpen(seen) && WORD.compareAndSet(this, seen, seen & ~OPEN);
    }

    boolean isOverdue(final long nowNs) {
        return nowNs - (long) DEADLINE.getOpaque(this) >= 0;
    }

    static boolean isOpen(final long seen) {
        return (seen & OPEN) != 0;
    }

    static boolean mayApply(final long seen) {
        return (seen & MAY_APPLY) != 0;
    }

    static boolean isCounted(final long seen) {
        return (seen & COUNTED) != 0;
    }
}
