package io.quorate.engine.internal.operation;

import io.quorate.quorum.internal.OperationLimits;
import io.quorate.transport.ReplicaListener;
import org.jspecify.annotations.Nullable;

/**
 * The last failure of each replica of an operation, for its error message.
 *
 * <p><b>Threads.</b> Confined to the shard of its slot. <b>Allocation.</b> None.
 */
final class LastFailures {

    // A byte for each replica.
    private long fates;
    private long codes;
    private final @Nullable String[] details = new String[OperationLimits.MAX_REPLICAS];
    /** Bit mask of replicas with a recorded failure. */
    private int notedMask;
    /** Bit mask of replicas with a failed send that left this process, or may have. */
    private int outsideMask;

    void clear() {
        for (int rest = notedMask; rest != 0; rest &= rest - 1) {
            details[Integer.numberOfTrailingZeros(rest)] = null;
        }
        notedMask = 0;
        outsideMask = 0;
    }

    void note(final int replica, final int fate, final int code, final @Nullable String detail) {
        notedMask |= 1 << replica;
        outsideMask |= fate == ReplicaListener.NOT_SENT ? 0 : 1 << replica;
        fates = with(fates, replica, fate);
        codes = with(codes, replica, code == (byte) code ? code : ReplicaListener.CODE_UNKNOWN);
        details[replica] = detail;
    }

    /** One of the fates of {@link ReplicaListener}, 0 if nothing failed. */
    int fate(final int replica) {
        return isNoted(replica) ? (byte) (fates >>> (replica * Byte.SIZE)) : 0;
    }

    int code(final int replica) {
        return isNoted(replica) ? (byte) (codes >>> (replica * Byte.SIZE)) : ReplicaListener.CODE_UNKNOWN;
    }

    @Nullable
    String detail(final int replica) {
        return details[replica];
    }

    /** Whether none of the failed sends to a replica ever left this process. */
    boolean isHereOnly(final int replica) {
        return isNoted(replica) && (outsideMask & 1 << replica) == 0;
    }

    private static long with(final long bytes, final int replica, final int value) {
        final int shift = replica * Byte.SIZE;
        return (bytes & ~(0xFFL << shift)) | (value & 0xFFL) << shift;
    }

    private boolean isNoted(final int replica) {
        return (notedMask & 1 << replica) != 0;
    }
}
