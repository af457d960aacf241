package io.quorate.load.internal.record;

/**
 * A time in which operations failed.
 *
 * @param reads the failed operations that only read
 * @param writes all others that failed
 * @param isOver whether the load has seen it end
 * @param notSent how many of the failed operations were not sent
 * @param isServed whether operations kept succeeding throughout, and more of them than failed after they were sent
 */
public record Outage(Failures reads, Failures writes, boolean isOver, long notSent, boolean isServed) {

    /**
     * Failed operations.
     *
     * @param count how many; with 0, the times mean nothing
     * @param fromNs when the first was sent, since the start of the run
     * @param toNs when the last had failed
     */
    public record Failures(long count, long fromNs, long toNs) {

        /** {@return for how long they failed, in nanoseconds} */
        public long forNs() {
            return count == 0 ? 0 : toNs - fromNs;
        }
    }

    /** {@return whether it is no more than an overload, given a Quorate client whose nodes have all stayed healthy} */
    public boolean isOverload() {
        return notSent > 0 && isServed;
    }

    /** {@return when its first failed operation was sent, in nanoseconds since the start of the run} */
    public long beganNs() {
        return Math.min(
                reads.count() == 0 ? Long.MAX_VALUE : reads.fromNs(),
                writes.count() == 0 ? Long.MAX_VALUE : writes.fromNs());
    }
}
