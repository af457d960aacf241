package io.quorate.engine.internal.node;

import io.quorate.quorum.internal.OperationLimits;

/**
 * The correlation id that a transport returns with each callback. Packs generation, slot, replica and attempt into 63 bits.
 *
 * <p>The sign bit marks requests outside operations (ring refreshes, probes).
 */
public final class Correlation {

    public static final int MAX_SLOTS = 1 << 20;

    /** The lowest bits of a generation name the shard that runs the operation. */
    public static final int MAX_SHARDS = 32;

    private static final int ATTEMPT_BITS = 8;
    private static final int REPLICA_BITS = 3;
    private static final int SLOT_BITS = 20;
    private static final int REPLICA_SHIFT = ATTEMPT_BITS;
    private static final int SLOT_SHIFT = REPLICA_SHIFT + REPLICA_BITS;
    private static final int GENERATION_SHIFT = SLOT_SHIFT + SLOT_BITS;

    private Correlation() {}

    public static long of(final int generation, final int slot, final int replica, final int attempt) {
        return operation(generation, slot) | ((long) replica << REPLICA_SHIFT) | attempt;
    }

    /** The id of an operation itself, without a replica; used to cancel it or to end its lingering. */
    public static long operation(final int generation, final int slot) {
        return (((long) generation << GENERATION_SHIFT) & Long.MAX_VALUE) | ((long) slot << SLOT_SHIFT);
    }

    /** The id of the operation that a send belongs to. */
    public static long operationOf(final long correlationId) {
        return correlationId & (-1L << SLOT_SHIFT);
    }

    /** The id of an operation's first send to a replica. */
    public static long firstSend(final long operationId, final int replica) {
        return operationId | ((long) replica << REPLICA_SHIFT);
    }

    /** The generation after one, on a shard. Never 0, so that no id is. */
    public static int nextGeneration(final int generation, final int shard) {
        return Math.max((generation | (MAX_SHARDS - 1)) + 1, MAX_SHARDS) | shard;
    }

    /** The generation of an operation that moves to another shard before its start. */
    public static int onShard(final int generation, final int shard) {
        return (generation & -MAX_SHARDS) | shard;
    }

    /** Whether two ids name one operation, even if it has moved to another shard in between. */
    public static boolean isSameOperation(final long id, final long otherId) {
        return ((id ^ otherId) & ~((MAX_SHARDS - 1L) << GENERATION_SHIFT)) == 0;
    }

    public static int shard(final long correlationId) {
        return (int) (correlationId >>> GENERATION_SHIFT) & (MAX_SHARDS - 1);
    }

    static boolean isBackground(final long correlationId) {
        return correlationId < 0;
    }

    public static long background(final long sequence) {
        return sequence | Long.MIN_VALUE;
    }

    /** Apart from those of ring requests, which count up from the lowest number. */
    public static long ofFeed(final long sequence) {
        return -sequence;
    }

    /** They take the way of those of feeds, in the lower half of their numbers. */
    public static long ofPage(final long sequence) {
        return Long.MIN_VALUE / 4 - sequence;
    }

    public static boolean isOfPage(final long correlationId) {
        return isOfFeed(correlationId) && correlationId <= Long.MIN_VALUE / 4;
    }

    static boolean isOfFeed(final long correlationId) {
        return correlationId < 0 && correlationId > Long.MIN_VALUE / 2;
    }

    public static int slot(final long correlationId) {
        return (int) (correlationId >>> SLOT_SHIFT) & (MAX_SLOTS - 1);
    }

    public static int replica(final long correlationId) {
        return (int) (correlationId >>> REPLICA_SHIFT) & ((1 << REPLICA_BITS) - 1);
    }

    public static int attempt(final long correlationId) {
        return (int) correlationId & (OperationLimits.ATTEMPT_NUMBERS - 1);
    }
}
