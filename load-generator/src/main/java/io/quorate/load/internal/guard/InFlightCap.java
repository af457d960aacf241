package io.quorate.load.internal.guard;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.load.internal.workload.OperationSizes;
import java.util.Locale;

/** How many operations of a load fit into the servers at once. It is set before the load, and stays. */
public record InFlightCap(int operations, long roomBytes) {

    /** Lowers nothing. */
    public static final InFlightCap NONE = new InFlightCap(Integer.MAX_VALUE, Long.MAX_VALUE);

    private static final double MEGABYTE = 1e6;

    /** So many of the longest values may be in flight beside the usual ones. */
    private static final int LONGEST_AT_ONCE = 2;

    static InFlightCap of(
            final OperationSizes sizes, final long connections, final boolean countsBuffers, final long roomBytes) {
        final long allowed = Costs.allowedIn(roomBytes);
        int fitting = 1;
        for (int step = Integer.highestOneBit(Integer.MAX_VALUE); step > 0; step /= 2) {
            if (step <= Integer.MAX_VALUE - fitting
                    && bytesOf(fitting + step, sizes, connections, countsBuffers) <= allowed) {
                fitting += step;
            }
        }
        return new InFlightCap(fitting, roomBytes);
    }

    /** What so many operations in flight may take on a server. */
    private static double bytesOf(
            final int operations, final OperationSizes sizes, final long connections, final boolean countsBuffers) {
        final double keys = countsBuffers ? sizes.keys().inFlight(operations, connections) : 0;
        final OperationSizes.Values written = sizes.written();
        final double ifAllAreLongest = Math.max(
                keys * Costs.buffered(sizes.longest()),
                written == null ? 0 : (double) operations * costOfWrite(sizes.longest(), countsBuffers));
        final double ifAllRead = countsBuffers ? repliesOf(operations, sizes, connections) : 0;
        final double ifAllWrite = written == null
                ? 0
                : (double) operations * costOfWrite(written.usual(), countsBuffers)
                        + costOfWrite(written.longBytes().inFlight(operations, connections), countsBuffers);
        return Math.min(
                ifAllAreLongest, Math.max(ifAllRead, ifAllWrite) + LONGEST_AT_ONCE * Costs.stored(sizes.longest()));
    }

    /** The buffers that the replies to so many operations usually take. */
    static double repliesOf(final int operations, final OperationSizes sizes, final long connections) {
        final OperationSizes.Values read = sizes.read();
        return sizes.keys().inFlight(operations, connections) * Costs.buffered(read.usual())
                + Costs.buffered(read.longBytes().inFlight(operations, connections));
    }

    /** A server holds the old value of a key until it has the new one. */
    private static long costOfWrite(final double length, final boolean countsBuffers) {
        return countsBuffers ? Costs.written(length) : Costs.stored(length);
    }

    /** {@return what the cap does to a load that asks for more, and why} */
    public String describe(final LoadPlan asked) {
        return String.format(
                Locale.ROOT,
                "the in-flight cap is %,d instead of %,d%s, since a server has only %,.1f MB of room",
                operations,
                asked.maxInFlight(),
                asked.clients() > operations ? ", and only that many clients send" : "",
                roomBytes / MEGABYTE);
    }

    /** {@return the remark on a load that has reached the cap} */
    public Remark remarkOn(final LoadPlan asked) {
        return RemarkKind.HELD_BACK.of("the load was slowed: " + describe(asked) + "; use "
                + (operations > 1 ? "fewer in flight" : "smaller values")
                + ", or a server with more room, or add --allow-overflow if other keys may be lost");
    }
}
