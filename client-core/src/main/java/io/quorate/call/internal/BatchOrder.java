package io.quorate.call.internal;

import java.util.Objects;
import org.agrona.collections.IntArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a batch that have not started: in their order, and then those that were postponed.
 *
 * <p><b>Threads.</b> One at a time.
 */
final class BatchOrder {

    private final int size;
    private int next;
    private @Nullable IntArrayQueue postponed;

    BatchOrder(final int size) {
        this.size = size;
    }

    boolean isEmpty() {
        return !isInOrder() && (postponed == null || postponed.isEmpty());
    }

    /** False once only postponed keys are left. */
    boolean isInOrder() {
        return next < size;
    }

    int peek() {
        return isInOrder() ? next : Objects.requireNonNull(postponed).peekInt();
    }

    /** Postponed keys go one at a time. */
    void remove(final int count) {
        if (isInOrder()) {
            next += count;
        } else {
            Objects.requireNonNull(postponed).pollInt();
        }
    }

    void postpone() {
        repeat(next++);
    }

    /** The key goes after all others. */
    void repeat(final int index) {
        if (postponed == null) {
            postponed = new IntArrayQueue();
        }
        postponed.addInt(index);
    }
}
