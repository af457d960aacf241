package io.quorate.node.internal.ring;

import io.quorate.node.SyncOptions;

/**
 * What a node assumes of its clients, and how many of a key's n replicas a store that lacks the key must therefore read.
 *
 * @param read the highest R, as this node was told; 0 for a majority
 * @param write the lowest W, as the cluster remembers it; 0 if none was declared
 */
public record ClientQuorums(int read, int write) {

    /**
     * So many replicas include one of any W, and one that has what a get has shown. Half of the replicas at least, so that any two joins of stores
     * that share a key have a source in common, or one is a source of the other: that is how what nodes remember of stores outlives them.
     */
    int sources(final int replicas) {
        final int forReads = Math.max(read == 0 ? replicas / 2 + 1 : read, (replicas + 1) / 2);
        return write == 0 ? forReads : Math.max(forReads, replicas - write + 1);
    }

    /** The fewest sources that another store of this member can have had, even if its node was started without this one's options. */
    int fewestSources(final int replicas) {
        return Math.min(sources(replicas), new ClientQuorums(0, write).sources(replicas));
    }

    /** Whether one replica alone may hold an acknowledged write, so that nobody can make up for its loss. */
    boolean allowSingleCopies(final int replicas) {
        return replicas == 1 || write == 1;
    }

    /** The smallest W whose writes a lost store gets back before it votes. */
    public int safeWriteQuorum(final int replicas) {
        return allowSingleCopies(replicas) ? 1 : replicas - Math.min(sources(replicas), replicas - 1) + 1;
    }

    /** The W that a node's options declare, or 0. Clients that read more than a majority may write to fewer. */
    public static int declaredWriteQuorum(final SyncOptions options, final int replicationFactor) {
        if (options.writeQuorum() != 0 || options.readQuorum() <= replicationFactor / 2 + 1) {
            return options.writeQuorum();
        }
        // W = 1 must be declared explicitly: with it, no lost store is ever rebuilt without an operator.
        return Math.max(2, replicationFactor - options.readQuorum() + 1);
    }
}
