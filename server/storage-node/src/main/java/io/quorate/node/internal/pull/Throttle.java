package io.quorate.node.internal.pull;

/** Spaces the steps of one pull, across all its lanes. Not thread-safe. */
final class Throttle {
    /** The processor time that a call takes beside its reads. */
    private static final long CALL_WORK_NS = 500_000;

    /** Reading is throttled to this multiple of its duration, so that it keeps neither disk nor processor busy. */
    private static final int COMPARE_SHARE = 6;

    private static final long MIN_COMPARE_NS = 2_000_000;

    /** A step reads little. If it takes longer, it has waited for the disk or the processor, or the process was paused. */
    private static final long MAX_WORK_NS = 25_000_000;

    private static final long MAX_READ_NS = 1_000_000_000;

    private static final double NS_PER_SECOND = 1e9;

    private final long bytesPerSecond;

    /** When the work of all lanes so far has been paid for. */
    private long paidNs;

    Throttle(final long bytesPerSecond, final long nowNs) {
        this.bytesPerSecond = bytesPerSecond;
        this.paidNs = nowNs;
    }

    long costOfBytes(final long bytes) {
        return (long) (bytes * NS_PER_SECOND / bytesPerSecond);
    }

    static long costOfComparing(final long tookNs) {
        return Math.max(MIN_COMPARE_NS, COMPARE_SHARE * Math.min(tookNs, MAX_READ_NS));
    }

    /** An estimate of the processor time of one call, and of the reads for it. */
    static long workOf(final long tookNs) {
        return CALL_WORK_NS + Math.min(tookNs, MAX_WORK_NS);
    }

    /** Books a step, and returns how long its lane must wait until this step and all before it are paid for. */
    long pauseAfter(final long beganNs, final long costNs, final long nowNs) {
        paidNs = (paidNs - beganNs > 0 ? paidNs : beganNs) + costNs;
        return Math.max(0, paidNs - nowNs);
    }
}
