package io.quorate.call.internal;

import io.quorate.engine.internal.slot.WaitingCaller;
import java.util.List;
import java.util.stream.Stream;

/**
 * The undecided operations of a batch, for its cancellation. An operation may end before its starter has added it.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only {@link #toList}, so a hand-over cannot fail here.
 */
final class OpenOperations {

    /** A link of the list, which is a ring. */
    static class Operation extends WaitingCaller {

        private Operation previous = this;
        private Operation next = this;

        private boolean hasEnded;

        /** Does nothing if it has ended. Never waits. */
        void cancel() {}
    }

    private final Operation head = new Operation();

    /** Returns false if it has ended already. */
    synchronized boolean add(final Operation operation) {
        if (!operation.hasEnded) {

            operation.previous = head.previous;
            operation.next = head;
            head.previous.next = operation;
            head.previous = operation;
        }
        return !operation.hasEnded;
    }

    synchronized void remove(final Operation operation) {
        operation.hasEnded = true;
        operation.previous.next = operation.next;
        operation.next.previous = operation.previous;
    }

    /** Oldest first. */
    synchronized List<Operation> toList() {
        return Stream.iterate(head.next, link -> link != head, link -> link.next)
                .toList();
    }
}
