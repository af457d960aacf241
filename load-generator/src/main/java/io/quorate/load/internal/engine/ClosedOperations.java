package io.quorate.load.internal.engine;

import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Workload;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The operations of one pacer of a closed loop: its turns among those of the workload, if this shard owns their keys.
 *
 * <p>Nobody knows how many the warm-up takes. So with inserts, it draws apart from the measured load, and adds no keys.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None per operation.
 */
final class ClosedOperations {
    private final LoadPlan plan;
    private final int pacer;
    private final Workload warming;
    private final AtomicLong drawn = new AtomicLong();
    private final AtomicLong drawnMeasured = new AtomicLong();

    ClosedOperations(final LoadPlan plan, final int pacer) {
        this.plan = plan;
        this.pacer = pacer;
        this.warming = plan.workload().forWarming();
    }

    /** For a mix without inserts. */
    void planNext(final PlannedOperation into) {
        outlineOwn(plan.workload(), drawn, into);
        fill(into);
    }

    void planNextOfInserts(final boolean isMeasured, final PlannedOperation into) {
        if (isMeasured) {
            outlineOwn(plan.workload(), drawnMeasured, into);
        }
        plan.workload()
                .renumber(isMeasured ? indexOf(drawn.getAndIncrement()) : outlineOwn(warming, drawn, into), into);
        fill(into);
    }

    private long outlineOwn(final Workload workload, final AtomicLong count, final PlannedOperation into) {
        while (true) {
            final long index = indexOf(count.getAndIncrement());
            workload.outline(index, into);
            if (plan.shards() == 1 || Workload.owner(into.keyIndex(), plan.shards()) == plan.shard()) {
                return index;
            }
        }
    }

    /** Whether this shard owns a key that the pacer draws. Otherwise the search for its next operation would not end. */
    boolean hasAny() {
        final PlannedOperation outline = plan.workload().newOutline();
        return Stream.of(warming, plan.workload())
                .allMatch(workload -> LongStream.range(0, 1 << 20).anyMatch(count -> {
                    workload.outline(indexOf(count), outline);
                    return Workload.owner(outline.keyIndex(), plan.shards()) == plan.shard();
                }));
    }

    private void fill(final PlannedOperation into) {
        plan.workload().fill(into);
        into.leaveOthersPartsUnchecked(plan.shard(), plan.shards());
    }

    long nextIndex() {
        return indexOf(drawn.get());
    }

    private long indexOf(final long count) {
        return pacer + count * plan.pacers();
    }
}
