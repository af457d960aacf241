package io.quorate.load.internal.workload;

/** The first values of one generator's keys, by index. */
final class DrawnFirstValues implements FirstValues {

    private final Workload workload;
    private final int shard;
    private final int shards;
    private int next;

    DrawnFirstValues(final Workload workload, final int from, final int shard, final int shards) {
        this.workload = workload;
        this.shard = shard;
        this.shards = shards;
        this.next = ownFrom(from);
    }

    @Override
    public int position() {
        return next;
    }

    @Override
    public boolean next(final PlannedOperation into) {
        if (next >= workload.keyCount()) {
            return false;
        }
        workload.planPreload(next, into);
        next = ownFrom(next + 1);
        return true;
    }

    private int ownFrom(final int from) {
        int key = from;
        while (key < workload.keyCount() && shards > 1 && Workload.owner(key, shards) != shard) {
            key++;
        }
        return key;
    }
}
