package io.quorate.load.internal.guard;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.workload.OperationSizes;
import io.quorate.load.internal.workload.Workload;
import java.util.IntSummaryStatistics;
import org.jspecify.annotations.Nullable;

/** What a load asks of the servers' room. It only computes; {@link LoadLimits} acts on the results. */
record Demand(LoadPlan plan, OperationSizes sizes, boolean keysExist, int connectionsPerClient) {

    /** {@code found} has the lengths of the values that were read before the load. */
    static Demand of(
            final LoadPlan plan,
            final boolean isPreloaded,
            final IntSummaryStatistics found,
            final int connectionsPerClient) {
        final long operations = plan.closed() ? plan.operations() : plan.maxInsertingOperations();
        final OperationSizes sizes =
                OperationSizes.of(plan.workload(), operations, isPreloaded ? new IntSummaryStatistics() : found);
        return new Demand(plan, sizes, isPreloaded || found.getCount() > 0, connectionsPerClient);
    }

    /** The cap for servers whose room only data takes. */
    InFlightCap capWithoutBuffers(final ServerMonitor.Look look) {
        return sizes.written() == null
                ? InFlightCap.NONE
                : InFlightCap.of(sizes, connections(), false, look.roomBytes());
    }

    /** The cap for servers whose room the buffers of connections take too. */
    InFlightCap capWithBuffers(final ServerMonitor.Look look) {
        return InFlightCap.of(sizes, connections(), true, look.roomAfterLoadBytes());
    }

    /** What the operations in flight usually take. */
    long bufferBytes(final InFlightCap cap) {
        final OperationSizes.Values written = sizes.written();
        final long replies = (long) InFlightCap.repliesOf(plan.maxInFlight(), sizes, connections());
        final long requests = written == null ? 0 : plan.maxInFlight() * Costs.buffered(written.usual());
        return Math.min(cap.roomBytes() / 2, Math.max(replies, requests));
    }

    long largestOperationBytes() {
        return Math.max(Costs.buffered(sizes.largestRead()), Costs.written(sizes.largestWrite()));
    }

    /** A new tracker of overwritten keys; null if the values are too small for a few of them to fill a server. */
    @Nullable
    OverwriteGrowth overwrites(final InFlightCap cap, final ServerMonitor.Look look, final int generators) {
        final Workload workload = plan.workload();
        final long busy = (long) Math.min(plan.clients(), cap.operations()) * connectionsPerClient;
        final Room.Reading first = look.fullest();
        if (first == null
                || !OverwriteGrowth.isPossibleIn(workload)
                || busy * Costs.written(workload.valueSizes().max()) <= look.roomBytes() / LookSchedule.STEP_SHARE) {
            return null;
        }
        final OverwriteGrowth growth = new OverwriteGrowth(workload, keysExist, busy, generators);
        growth.onLook(0, first.space().freeBytes());
        return growth;
    }

    private long connections() {
        return (long) plan.clients() * connectionsPerClient;
    }
}
