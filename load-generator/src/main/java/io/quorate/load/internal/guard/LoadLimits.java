package io.quorate.load.internal.guard;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.guard.ServerWatch.Traffic;
import io.quorate.load.internal.guard.ServerWatch.Use;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import java.util.IntSummaryStatistics;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a measured load within the room of the servers. It sets the in-flight cap before the load, and stops the load before a write that would not fit.
 *
 * <p><b>Threads.</b> Thread-safe. No measured operation waits for it.
 */
final class LoadLimits {

    /**
     * What the cap was set by.
     *
     * @param bufferBytes what the operations in flight usually take
     * @param overwrites tracks how overwritten keys grow, through the warm-up and all loads; null if the values are too small for a few of them to fill a server
     */
    private record Budget(
            long bufferBytes,
            Room.@Nullable Reading fullest,
            @Nullable OverwriteGrowth overwrites) {}

    private final ServerMonitor monitor;
    private final Traffic traffic;
    private final LoadStop stop;
    private volatile Budget budget = new Budget(0, null, null);
    private volatile boolean allowsLargeReads;

    LoadLimits(final ServerMonitor monitor, final Traffic traffic, final LoadStop stop) {
        this.monitor = monitor;
        this.traffic = traffic;
        this.stop = stop;
    }

    void allowLargeReads(final boolean isAllowed) {
        allowsLargeReads = isAllowed;
    }

    /**
     * Looks at the servers, and sets the cap and the budget of a load. It stops the load if not even one operation fits.
     *
     * @param found the lengths of the values that were read before the load
     */
    InFlightCap limit(
            final LoadPlan plan,
            final boolean isPreloaded,
            final IntSummaryStatistics found,
            final int connectionsPerClient) {
        if (!monitor.isGuarding()) {
            return InFlightCap.NONE;
        }
        final Demand demand = Demand.of(plan, isPreloaded, found, connectionsPerClient);
        final ServerMonitor.Look look = monitor.look();
        if (!monitor.countsBuffers()) {
            return demand.capWithoutBuffers(look);
        }
        final InFlightCap cap = demand.capWithBuffers(look);
        final OverwriteGrowth overwrites = demand.overwrites(cap, look, traffic.generators());
        budget = new Budget(demand.bufferBytes(cap), look.fullest(), overwrites);
        monitor.follow(overwrites);
        admits(demand.largestOperationBytes());
        return cap;
    }

    OperationCheck counting(final OperationCheck check, final Workload workload, final boolean isPreloaded) {
        final boolean keepsHistory =
                ServerState.spaceOf(monitor.atStart()).stream().anyMatch(Room::keepsHistory);
        final OverwriteGrowth overwrites = budget.overwrites();
        final boolean mayGrow = keepsHistory
                || !isPreloaded
                || Costs.written(workload.valueSizes().max()) > monitor.last().roomBytes()
                || overwrites != null
                || workload.replay() != null
                || workload.mix().addsKeys();
        return monitor.isGuarding() && mayGrow && workload.mix().writes()
                ? new WriteCounter(
                        this, keepsHistory ? WriteCounter.EVERY_KEY_IS_NEW : workload.keyCount(), overwrites, check)
                : check;
    }

    /** A load sends a write. */
    void onWrite(final long bytes, final boolean takesNewSpace) {
        monitor.schedule().onWrite(bytes);
        if (takesNewSpace) {
            final long sent = monitor.newData().onSent(bytes);
            final Room.Reading fullest = monitor.last().firstToFill();
            // This write is not held back, so the next one must fit too.
            if (fullest != null && !fullest.fits(sent + bytes, budget.bufferBytes())) {
                stop.forSpace(() -> GuardRemarks.noSpaceForRequests(fullest));
            }
        }
    }

    void onStored(final long bytes) {
        monitor.schedule().onStored(bytes);
    }

    void onAdded(final long bytes, final boolean hasSucceeded) {
        monitor.newData().onEnded(bytes, hasSucceeded);
    }

    /** Whether an operation fits if it is alone. If not, the load must stop. It may wait for a look. */
    boolean admits(final long bytes) {
        return bytes <= Math.max(Costs.FREE_BYTES, monitor.last().roomBytes())
                || allowsLargeReads
                || traffic.use() == Use.CLEANS_UP
                || fitsOrStops(bytes, monitor.look().fullest());
    }

    /** The same for a measured write, without a look. The last one may have counted the load's own buffers. */
    boolean admitsAtOnce(final int length) {
        final long bytes = Costs.written(length);
        final Budget known = budget;
        final Room.Reading first = known.fullest();
        if (bytes <= Costs.FREE_BYTES || first == null) {
            return true;
        }
        return fitsOrStops(bytes, first)
                && growthFitsOrStops(known.overwrites(), length, first.space())
                && fitsOrStops(bytes - known.bufferBytes(), monitor.last().fullest());
    }

    private boolean growthFitsOrStops(
            final @Nullable OverwriteGrowth growth, final int length, final ServerSpace first) {
        if (growth == null || growth.fitsSinceLastLook(length)) {
            return true;
        }
        final long needed = growth.neededSinceStart(length, first.share());
        if (needed > first.freeBytes()) {
            stop.forSpace(() -> GuardRemarks.noSpaceForLongValues(first, needed));
        }
        return needed <= first.freeBytes();
    }

    private boolean fitsOrStops(final long bytes, final Room.@Nullable Reading server) {
        if (server == null || bytes <= server.space().freeBytes() / traffic.generators()) {
            return true;
        }
        stop.forSpace(() -> GuardRemarks.noSpaceForOperation(server, bytes));
        return false;
    }
}
