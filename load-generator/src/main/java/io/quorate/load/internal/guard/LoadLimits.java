package io.quorate.load.internal.guard;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.guard.ServerWatch.Traffic;
import io.quorate.load.internal.guard.ServerWatch.Use;
import io.quorate.load.internal.workload.OperationSizes;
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

    /** {@code found} has the lengths of the values that were read before the load. */
    InFlightCap capOf(
            final LoadPlan plan,
            final boolean isPreloaded,
            final IntSummaryStatistics found,
            final int connectionsPerClient) {
        if (!monitor.isGuarding()) {
            return InFlightCap.NONE;
        }
        final long operations = plan.closed() ? plan.operations() : plan.maxInsertingOperations();
        final OperationSizes sizes =
                OperationSizes.of(plan.workload(), operations, isPreloaded ? new IntSummaryStatistics() : found);
        final ServerMonitor.Look look = monitor.look();
        final long connections = (long) plan.clients() * connectionsPerClient;
        if (!monitor.countsBuffers()) {
            return sizes.written() != null
                    ? InFlightCap.of(sizes, connections, false, look.roomBytes())
                    : InFlightCap.NONE;
        }
        final InFlightCap cap = InFlightCap.of(sizes, connections, true, look.roomAfterLoadBytes());
        final OverwriteGrowth overwrites = overwritesOf(
                plan.workload(),
                isPreloaded || found.getCount() > 0,
                (long) Math.min(plan.clients(), cap.operations()) * connectionsPerClient,
                look);
        budget = new Budget(
                Math.min(cap.roomBytes() / 2, bufferBytesOf(plan.maxInFlight(), connections, sizes)),
                look.fullest(),
                overwrites);
        monitor.follow(overwrites);
        admits(Math.max(Costs.buffered(sizes.largestRead()), Costs.written(sizes.largestWrite())));
        return cap;
    }

    private static long bufferBytesOf(final int operations, final long connections, final OperationSizes sizes) {
        final OperationSizes.Values written = sizes.written();
        return Math.max(
                (long) InFlightCap.repliesOf(operations, sizes, connections),
                written == null ? 0 : operations * Costs.buffered(written.usual()));
    }

    private @Nullable OverwriteGrowth overwritesOf(
            final Workload workload, final boolean keysExist, final long connections, final ServerMonitor.Look look) {
        final Room.Reading first = look.fullest();
        if (first == null
                || !OverwriteGrowth.isPossibleIn(workload)
                || connections * Costs.written(workload.valueSizes().max())
                        <= look.roomBytes() / LookSchedule.STEP_SHARE) {
            return null;
        }
        final OverwriteGrowth growth = new OverwriteGrowth(workload, keysExist, connections, traffic.generators());
        growth.onLook(0, first.space().freeBytes());
        return growth;
    }

    OperationCheck counting(final OperationCheck check, final Workload workload, final boolean isPreloaded) {
        // Such a server, etcd, keeps the values that are overwritten.
        final boolean keepsHistory = ServerState.spaceOf(monitor.atStart()).stream()
                .anyMatch(server -> server.keyCount() == ServerSpace.UNKNOWN_KEYS);
        final OverwriteGrowth overwrites = budget.overwrites();
        final boolean mayGrow = keepsHistory
                || !isPreloaded
                || Costs.written(workload.valueSizes().max()) > monitor.last().roomBytes()
                || overwrites != null
                || workload.replay() != null
                || workload.mix().addsKeys();
        return monitor.isGuarding() && mayGrow && workload.mix().writes()
                ? new WriteCounter(this, keepsHistory ? Integer.MIN_VALUE : workload.keyCount(), overwrites, check)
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
