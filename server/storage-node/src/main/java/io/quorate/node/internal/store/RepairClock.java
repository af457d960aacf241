package io.quorate.node.internal.store;

import io.quorate.ring.RepairAge;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's {@link RepairAge}.
 *
 * <p><b>Threads.</b> One thread changes it, and any may read it.
 */
public final class RepairClock {

    /**
     * What is left of the comparison after a restart.
     *
     * @param members those with which the node has yet to compare its keys
     * @param delaysReadiness false once those that are left have been tried, and cannot serve
     */
    public record Backlog(List<String> members, boolean delaysReadiness) {
        public static final Backlog NONE = new Backlog(List.of(), false);
    }

    private record Complete(long beganNs, List<String> skipped) {}

    private record Deadline(long sinceNs, long allowedNs) {}

    private final LongSupplier nowNs;
    private volatile @Nullable Complete last;
    private volatile @Nullable Deadline deadline;
    private volatile @Nullable String obstacle;

    private volatile Backlog backlog = Backlog.NONE;

    RepairClock(final LongSupplier nowNs) {
        this.nowNs = nowNs;
    }

    public void noteComplete(final long beganNs, final List<String> skipped) {
        last = new Complete(beganNs, skipped);
        obstacle = null;
    }

    /** Why the last comparison was not complete. */
    public void noteObstacle(final String newObstacle) {
        obstacle = newObstacle;
    }

    /** The node is behind unless another comparison is complete within this time. */
    public void expectWithin(final long allowedNs) {
        deadline = new Deadline(nowNs.getAsLong(), allowedNs);
    }

    /** For a store that has lost its vote, or gets other keys. */
    public void clear() {
        deadline = null;
        last = null;
        obstacle = null;
    }

    public void setBacklog(final Backlog newBacklog) {
        backlog = newBacklog;
    }

    public Backlog backlog() {
        return backlog;
    }

    public RepairAge age() {
        final Complete complete = last;
        final long atNs = nowNs.getAsLong();
        return complete == null
                ? new RepairAge(RepairAge.UNKNOWN, List.of(), whyBehind(atNs))
                : new RepairAge(
                        TimeUnit.NANOSECONDS.toMillis(atNs - complete.beganNs()), complete.skipped(), whyBehind(atNs));
    }

    private @Nullable String whyBehind(final long atNs) {
        final Deadline due = deadline;
        if (due == null || atNs - due.sinceNs() <= due.allowedNs()) {
            return null;
        }
        final String cause = obstacle;
        return "it may lack writes, since it has completed no comparison with the other replicas for over "
                + TimeUnit.NANOSECONDS.toMinutes(due.allowedNs()) + " min; "
                + (cause == null ? "one is still running: wait for it, or raise --pull-rate" : cause);
    }
}
