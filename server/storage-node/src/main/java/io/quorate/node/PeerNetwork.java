package io.quorate.node;

import io.quorate.ring.NodeDescriptor;
import java.util.List;

/**
 * How a node reaches the other members, and its timer. Nodes talk to each other only to find out whether they lack data, and to get it.
 *
 * <p><b>Threads.</b> {@link #call} and {@link #after} never block. Everything that they cause runs later, one after the other, on a thread that may
 * wait for the disk.
 */
public interface PeerNetwork {

    /** Takes the end of a call. */
    interface Callback {
        /**
         * The node has answered.
         *
         * @param answer its answer
         */
        void onAnswer(PeerAnswer answer);

        /**
         * There is no answer.
         *
         * @param problem why, in a few words
         */
        void onFailure(String problem);
    }

    /**
     * Calls a member. Exactly one method of the callback follows, within some seconds.
     *
     * @param member member name
     * @param call what to ask
     * @param callback takes the end
     */
    void call(String member, PeerCall call, Callback callback);

    /**
     * Tells which members there are from now on, because they have changed.
     *
     * @param present all members, also those before a change that is under way
     */
    default void members(final List<NodeDescriptor> present) {
        // For networks that reach a member by its name alone.
    }

    /**
     * Does something later.
     *
     * @param delayNs nanoseconds, 0 or more
     * @param action what to do
     */
    void after(long delayNs, Runnable action);
}
