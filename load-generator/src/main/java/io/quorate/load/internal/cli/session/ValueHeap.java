package io.quorate.load.internal.cli.session;

import io.quorate.load.internal.cli.option.load.TargetName;
import io.quorate.load.internal.trace.Lengths;
import io.quorate.load.internal.workload.Footprint;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Workload;

/** The heap that a load's values take when the target stalls, so that all operations are in flight. */
final class ValueHeap {

    /** Quorate's transports keep requests for slow nodes, also of operations that have ended. See docs/transports.md. */
    private static final long BACKLOG_BYTES = 128 << 20;

    /** Limits on the number of requests keep the backlog of small values below its limit in bytes. */
    private static final long BACKLOG_VALUES = 1_024;

    /** From about this size, G1 gives an array whole regions of its own, which may be twice as large. */
    private static final long LARGE_BYTES = 500_000;

    private ValueHeap() {}

    static long neededBytes(final TargetName name, final Workload workload, final int inFlight) {
        final Replay replay = workload.replay();
        if (replay != null && !name.isQuorate()) {
            // TraceFit covers all but the copies of Quorate's client.
            return 0;
        }
        final long operations = replay == null ? Long.MAX_VALUE : replay.trace().operations();
        final long longest = replay == null
                ? workload.valueSizes().max()
                : replay.valueLengths().stream().mapToLong(Lengths::max).max().orElse(0);
        final double mean = Footprint.meanValueBytes(workload);
        // A client copies what it sends, and Quorate's also what it reads. An update keeps the old and the new value.
        final int copies = 1
                + (name.isQuorate() ? 2 : name.kind() == TargetName.Kind.PLUGIN ? 1 : 0)
                + (workload.mix().includes(OperationType.UPDATE) ? 2 : 0);
        final double backlog =
                name.isQuorate() ? Math.min(BACKLOG_BYTES, Math.min(BACKLOG_VALUES, operations) * mean) : 0;
        final double live = Math.min(inFlight, operations) * copies * mean + backlog + TraceFit.SHARED_COPIES * longest;
        return (long) (live * (longest < LARGE_BYTES ? 1.5 : 2));
    }
}
