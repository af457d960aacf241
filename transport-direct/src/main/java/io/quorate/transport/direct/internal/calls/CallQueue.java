package io.quorate.transport.direct.internal.calls;

/** Large calls that wait to be sent, oldest first, and the sum of their lengths. Not thread-safe; allocates nothing. */
final class CallQueue {

    private final CallTable table;
    private int first = CallTable.NONE;
    private int last = CallTable.NONE;
    private int count;
    private long bytes;

    CallQueue(final CallTable table) {
        this.table = table;
    }

    void add(final int call, final int length) {
        if (count == 0) {
            first = call;
        } else {
            table.link(last, call);
        }
        last = call;
        count++;
        bytes += length;
    }

    /** Undefined if the queue is empty. */
    int first() {
        return first;
    }

    int removeFirst() {
        final int call = first();
        first = table.next(call);
        count--;
        bytes -= table.length(call);
        return call;
    }

    boolean isEmpty() {
        return count == 0;
    }

    int count() {
        return count;
    }

    long bytes() {
        return bytes;
    }
}
