package io.quorate.transport.direct.internal.calls;

/** Calls that wait to be sent, oldest first, and the sum of their lengths. Not thread-safe; allocates nothing. */
final class CallQueue {

    private final CallTable table;
    private int first = Call.NONE;
    private int last = Call.NONE;
    private int count;
    private long bytes;

    CallQueue(final CallTable table) {
        this.table = table;
    }

    void add(final Call call) {
        call.next = Call.NONE;
        if (count == 0) {
            first = call.index;
        } else {
            table.get(last).next = call.index;
        }
        last = call.index;
        count++;
        bytes += call.length;
    }

    /** The queue must not be empty. */
    Call first() {
        return table.get(first);
    }

    Call removeFirst() {
        final Call call = first();
        first = call.next;
        count--;
        bytes -= call.length;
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
