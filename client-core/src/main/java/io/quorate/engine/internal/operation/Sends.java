package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.Node;
import io.quorate.quorum.internal.OperationLimits;
import io.quorate.transport.ReplicaRequest;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * When each send of an operation has left, with which request, and for which node. Most operations send once to
 * each replica, at one time. That fits into two words, and only other sends touch the array.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> At a slot's first further sends, and when an operation moves to another ring.
 */
final class Sends {
    private static final int PER_ATTEMPT = 8;
    private static final long IN_EVERY_BYTE = 0x0101_0101_0101_0101L;
    private static final int COUNT = PER_ATTEMPT * OperationLimits.MAX_OUTSTANDING;

    private static final long[] NO_FACTS = {};

    /** For each send that is not {@link #first}: its time, then its kind. It grows when it is needed, which keeps slots small and close together. */
    private long[] facts = NO_FACTS;

    private final byte[] attempts = new byte[COUNT];

    private long firstNs;

    /** A byte for each replica. */
    private long firstKinds;

    // Bit masks of sends.
    /** The sends that {@link #firstNs} and {@link #firstKinds} describe. */
    private long first;

    private long used;
    private long expected;
    private long lost;

    /** Those that were under way when the operation moved to another ring, where their replica is another node. */
    private long former;

    private @Nullable Node @Nullable [] formerNodes;

    static int numberOf(final long correlationId) {
        return (Correlation.attempt(correlationId) & (OperationLimits.MAX_OUTSTANDING - 1)) * PER_ATTEMPT
                + Correlation.replica(correlationId);
    }

    static int replicaOf(final int send) {
        return send & (PER_ATTEMPT - 1);
    }

    void begin(final long correlationId, final byte kind, final long nowNs) {
        final int send = numberOf(correlationId);
        if (used == 0) {
            firstNs = nowNs;
        }
        if (nowNs == firstNs
                && kind != ReplicaRequest.REPAIR
                && Correlation.attempt(correlationId) == 0
                && (used & 1L << send) == 0) {
            first |= 1L << send;
            firstKinds = (firstKinds & ~(0xFFL << (send * Byte.SIZE))) | (long) kind << (send * Byte.SIZE);
        } else {
            first &= ~(1L << send);
            attempts[send] = (byte) Correlation.attempt(correlationId);
            keepFacts(send, kind, nowNs);
        }
        used |= 1L << send;
        expected |= 1L << send;
        former &= ~(1L << send);
    }

    @SuppressWarnings("EmptyCatch") // the facts serve only statistics, so those of the first send will do
    private void keepFacts(final int send, final byte kind, final long nowNs) {
        try {
            if (2 * send >= facts.length) {
                facts = Arrays.copyOf(facts, 2 * (send + PER_ATTEMPT));
            }
            facts[2 * send] = nowNs;
            facts[2 * send + 1] = kind;
        } catch (final OutOfMemoryError e) {
            // The send continues.
        }
    }

    /** Stops expecting the end of a send; false if it was not expected. */
    boolean claim(final long correlationId) {
        if (!isExpected(correlationId)) {
            return false;
        }
        expected &= ~(1L << numberOf(correlationId));
        return true;
    }

    boolean isExpected(final long correlationId) {
        final int send = numberOf(correlationId);
        return (expected & 1L << send) != 0 && attempt(send) == Correlation.attempt(correlationId);
    }

    /** Notes the first send to each of n replicas. */
    void beginFirst(final int n, final byte kind, final int versionMask, final long nowNs) {
        firstNs = nowNs;
        firstKinds = kind * IN_EVERY_BYTE;
        for (int rest = versionMask; rest != 0; rest &= rest - 1) {
            firstKinds ^=
                    (long) (kind ^ ReplicaRequest.READ_VERSION) << (Integer.numberOfTrailingZeros(rest) * Byte.SIZE);
        }
        used = (1L << n) - 1;
        first = used;
        expected = used;
    }

    /** Like {@link #claim}, but only for one of the first sends, to a replica that the operation still has. */
    boolean claimFirst(final long correlationId) {
        final long bit = 1L << Correlation.replica(correlationId);
        if (Correlation.attempt(correlationId) != 0 || (first & expected & ~former & bit) == 0) {
            return false;
        }
        expected &= ~bit;
        return true;
    }

    long firstNs() {
        return firstNs;
    }

    long expected() {
        return expected;
    }

    void noteLost(final int send) {
        lost |= 1L << send;
    }

    long takeLost() {
        final long taken = lost;
        lost = 0;
        return taken;
    }

    long sentNs(final int send) {
        return isFirst(send) || 2 * send >= facts.length ? firstNs : facts[2 * send];
    }

    int attempt(final int send) {
        return isFirst(send) ? 0 : Byte.toUnsignedInt(attempts[send]);
    }

    byte kind(final int send) {
        return (byte)
                (isFirst(send) || 2 * send >= facts.length ? firstKinds >>> (send * Byte.SIZE) : facts[2 * send + 1]);
    }

    private boolean isFirst(final int send) {
        return (first & 1L << send) != 0;
    }

    boolean isFormer(final int send) {
        return (former & 1L << send) != 0;
    }

    Node node(final int send, final Replicas present) {
        return isFormer(send)
                ? Objects.requireNonNull(Objects.requireNonNull(formerNodes)[send])
                : present.node(replicaOf(send));
    }

    /** Remembers the nodes of its sends, before the operation gets other replicas. */
    void leave(final Replicas present) {
        if (formerNodes == null) {
            formerNodes = new Node[COUNT];
        }
        for (long rest = used & ~former; rest != 0; rest &= rest - 1) {
            final int send = Long.numberOfTrailingZeros(rest);
            formerNodes[send] = present.node(replicaOf(send));
        }
        former |= used;
    }

    void clear() {
        used = 0;
        expected = 0;
        former = 0;
        formerNodes = null;
    }
}
