package io.quorate.node.internal;

import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.ring.NodeDescriptor;
import java.util.List;

/**
 * The network and the timer of a {@link StoreSync}. Nodes call each other only to rebuild, move and repair their data.
 *
 * <p><b>Threads.</b> {@link #call} and {@link #after} never block. Their callbacks and actions run later, one at a
 * time, on a thread that may wait for the disk.
 */
public interface PeerNetwork {

    /** Receives the outcome of a call. */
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
     * @param callback gets the outcome
     */
    void call(String member, PeerCall call, Callback callback);

    /**
     * Called when the members have changed.
     *
     * @param present all members, including those from before a change that is under way
     */
    default void members(final List<NodeDescriptor> present) {
        // Nothing to do for a network that reaches a member by its name alone.
    }

    /**
     * Runs an action after a delay.
     *
     * @param delayNs nanoseconds, 0 or more
     * @param action what to run
     */
    void after(long delayNs, Runnable action);
}
