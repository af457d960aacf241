package io.quorate.load.internal.engine;

import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Operations;
import io.quorate.load.internal.workload.PlannedOperation;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the operations that one pacer of one generator sends in an open loop. All pacers iterate over all arrivals and skip those
 * of others, so their number does not affect what is sent or when.
 *
 * <p><b>Threads.</b> One. <b>Allocation.</b> None per operation.
 */
final class TraceCursor implements AutoCloseable {

    private final LoadPlan plan;
    private final Operations operations;
    private final int pacer;
    private final int pacers;
    private @Nullable TraceCursor ahead;
    private long walked = -1;
    private long walkedMeasured;
    private long ownNumber = -1;
    private long offsetNs;
    private boolean ended;

    /** Stands at the first operation that is due for the given pacer. */
    TraceCursor(final LoadPlan plan, final int pacer, final int pacers) {
        this(plan, pacer, pacers, plan.backlogOf(pacer));
    }

    private TraceCursor(final LoadPlan plan, final int pacer, final int pacers, final long backlog) {
        this.plan = plan;
        this.operations = plan.workload().operations(plan.schedule(), plan.shard(), plan.shards());
        this.pacer = pacer;
        this.pacers = pacers;
        next();
        if (backlog > 0) {
            ahead = new TraceCursor(plan, pacer, pacers, 0);
            for (long i = 0; i < backlog; i++) {
                ahead.next();
            }
        }
    }

    /** Whether all operations that are due by then fit into {@link LoadPlan#backlogOf}. */
    boolean mayWaitAt(final long elapsedNs) {
        return ahead != null && (ahead.ended || ahead.offsetNs > elapsedNs);
    }

    /** Goes to the next operation; stays at the end. */
    void next() {
        do {
            step();
        } while (!ended && !isOwn());
        if (ahead != null) {
            ahead.next();
        }
    }

    private void step() {
        if (ended) {
            return;
        }
        final long nextNs = operations.nextNs();
        if (nextNs >= plan.totalNs() || walkedMeasured == plan.operations()) {
            ended = true;
            return;
        }
        offsetNs = nextNs;
        walked++;
        if (isMeasured()) {
            walkedMeasured++;
        }
    }

    private boolean isOwn() {
        if (!operations.isOwn()) {
            return false;
        }
        ownNumber++;
        return ownNumber % pacers == pacer;
    }

    OperationType type() {
        return operations.type();
    }

    /** Fills in the operation; its value is valid until the next call. */
    void plan(final PlannedOperation into) {
        operations.plan(into);
    }

    @Override
    public void close() {
        operations.close();
        if (ahead != null) {
            ahead.close();
        }
    }

    boolean isEnded() {
        return ended;
    }

    /** Place of the operation in the whole load. */
    long index() {
        return walked;
    }

    /** When it is due, from the start; at the end when the last one was due. */
    long offsetNs() {
        return offsetNs;
    }

    boolean isMeasured() {
        return offsetNs >= plan.warmupNs();
    }
}
