package io.quorate.transport.internal;

import io.quorate.thread.internal.Ownership;
import io.quorate.transport.Transport;
import java.util.List;

/**
 * An event loop that its transport lends to the engine. Requests that its owner sends are answered on the loop, once it
 * has its own connection to the node.
 */
public interface LentLoop {
    /**
     * What {@link Transport#unwrap} gives for a transport that lends its loops.
     *
     * @param loops all of them
     */
    record Group(List<? extends LentLoop> loops) {}

    /** Empty if the transport lends none. */
    static List<? extends LentLoop> of(final Transport transport) {
        final Group lent = transport.unwrap(Group.class);
        return lent == null ? List.of() : lent.loops();
    }

    /** Whoever has taken it, other than the loop, must end that with {@link #giveBack}. */
    Ownership ownership();

    /** Releases the ownership, and wakes the loop if the borrower has left it something to do. */
    void giveBack();

    /** For the owner: runs a task after the replies that the loop has just read, or else before the loop next writes. */
    void defer(Runnable task);

    /** For any thread: runs a task on the loop, unless that is stopping; then it returns false. */
    boolean offer(Runnable task);

    /**
     * Runs a task on the loop after a delay, and after the replies that have arrived by then. It may run a
     * millisecond late, or early if the loop stops. A further call for the same task moves it.
     *
     * @return false if this is not the loop's own thread, or the loop holds another such task
     */
    default boolean schedule(final Runnable task, final long delayNs) {
        return false;
    }
}
