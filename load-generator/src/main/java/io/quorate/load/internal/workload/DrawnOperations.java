package io.quorate.load.internal.workload;

/** Operations that are drawn from a seed, without end. */
final class DrawnOperations implements Operations {

    private final Workload workload;
    private final Arrivals arrivals;
    private final int shard;
    private final int shards;
    private final PlannedOperation outline;
    private long index = -1;

    DrawnOperations(final Workload workload, final Arrivals arrivals, final int shard, final int shards) {
        this.workload = workload;
        this.arrivals = arrivals;
        this.shard = shard;
        this.shards = shards;
        this.outline = workload.newOutline();
    }

    @Override
    public long nextNs() {
        index++;
        return arrivals.nextNs();
    }

    @Override
    public boolean isOwn() {
        if (shards == 1) {
            return true;
        }
        workload.outline(index, outline);
        return Workload.owner(outline.keyIndex(), shards) == shard;
    }

    @Override
    public OperationType type() {
        workload.outline(index, outline);
        return outline.type();
    }

    @Override
    public void plan(final PlannedOperation into) {
        workload.plan(index, into);
        into.leaveOthersPartsUnchecked(shard, shards);
    }
}
