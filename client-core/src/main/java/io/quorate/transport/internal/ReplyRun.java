package io.quorate.transport.internal;

import io.quorate.transport.internal.frame.ReplyFrameReader;

/**
 * Lets consecutive replies for a batch share the cost of reaching it, on a transport that lends no loops.
 *
 * <p><b>Threads.</b> One at a time, from a {@link #take} to the next {@link #end}.
 */
public interface ReplyRun {

    /** A listener that offers runs. */
    interface Source {

        ReplyRun newRun();
    }

    /** Takes the reader's present reply, or returns false if that must go to the listener instead. */
    boolean take(long correlationId, ReplyFrameReader reply);

    /** Must follow each frame. */
    void end();
}
