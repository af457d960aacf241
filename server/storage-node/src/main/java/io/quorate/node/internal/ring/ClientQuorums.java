package io.quorate.node.internal.ring;

import io.quorate.node.SyncOptions;

/**
 * The quorums that a node assumes its clients use. They decide how many replicas of a key a rebuild must read.
 *
 * @param read the highest R, as this node was told; 0 for a majority
 * @param write the lowest W, as the cluster remembers it; 0 if none was declared
 */
public record ClientQuorums(int read, int write) {

    /**
     * How many replicas a rebuild must read. They must overlap every write quorum, and every quorum that has confirmed
     * a get. They are also at least half of the replicas: then any two joins that share a key have a source in common,
     * or one is a source of the other. That is how knowledge of stores outlives the stores that had it.
     */
    int sources(final int replicas) {
        final int forReads = Math.max(read == 0 ? replicas / 2 + 1 : read, (replicas + 1) / 2);
        return write == 0 ? forReads : Math.max(forReads, replicas - write + 1);
    }

    /** The fewest sources that another store of this member can have had, even if its node ran with default options. */
    int minSources(final int replicas) {
        return Math.min(sources(replicas), new ClientQuorums(0, write).sources(replicas));
    }

    /** Whether an acknowledged write may exist on one replica alone, so that no rebuild can bring it back. */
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
