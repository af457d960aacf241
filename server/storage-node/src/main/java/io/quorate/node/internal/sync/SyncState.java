package io.quorate.node.internal.sync;

/**
 * The states of a {@link SyncMachine}. {@code docs/internals/sync-before-vote.md} has the same table.
 *
 * <pre>{@code
 * state          reads    writes       next state
 * ASKING         refused  refused      VOTING, FENCING, BOOTSTRAPPING or LEFT
 * BOOTSTRAPPING  refused  refused      ASKING
 * FENCING        refused  refused      PULLING
 * PULLING        refused  accepted (*) VOTING, DISCARDING or SALVAGING
 * SALVAGING      refused  accepted (*) VOTING, DISCARDING or PULLING
 * DISCARDING     refused  refused      VOTING or PULLING
 * VOTING         served   accepted
 * LEFT           refused  refused      ASKING
 *
 * (*) unless the store may hold deleted values
 * }</pre>
 *
 * <p>Every state also returns to {@code ASKING} when the store turns out to have been replaced, or when the members
 * change. A store that votes, and has been a member all along, stays in {@code VOTING} during such a change.
 */
enum SyncState {
    /** Finds out which cluster the store belongs to, and whether it lacks data. */
    ASKING,
    /** All members are new. Waits until the ring's source has recorded them as the initial members. */
    BOOTSTRAPPING,
    /** Lacks data. Waits for enough sources, and makes them refuse requests that rely on the previous store. */
    FENCING,
    /** Copies its keys from the sources. */
    PULLING,
    /** Has too few sources, and the operator accepts the loss. Copies what any store has left. */
    SALVAGING,
    /** Removes its old values of keys that have been deleted since. */
    DISCARDING,
    /** Has all its data. */
    VOTING,
    /** Is no member. It does not join, because no replica would have to witness that. */
    LEFT,
    /** The node has stopped syncing. Final. */
    CLOSED;

    /** Whether the store has taken a generation, and so has to start again if peers know a later one. */
    boolean claimsMember() {
        return this != ASKING && this != BOOTSTRAPPING && this != LEFT && this != CLOSED;
    }
}
