package io.quorate.call.internal;

import java.util.stream.Stream;

/**
 * The undecided operations of a batch, for its cancellation. An operation may end before its starter has its id.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only {@link #ids}, so a hand-over cannot fail here.
 */
final class OpenOperations {

    /** A link of the list, which is a ring. */
    static class Operation {

        private Operation previous = this;
        private Operation next = this;
        private long id;
        private boolean hasEnded;
    }

    private final Operation head = new Operation();

    /** Returns false if it has ended already. */
    synchronized boolean add(final Operation operation, final long id) {
        if (!operation.hasEnded) {
            operation.id = id;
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
    synchronized long[] ids() {
        return Stream.iterate(head.next, link -> link != head, link -> link.next)
                .mapToLong(link -> link.id)
                .toArray();
    }
}
