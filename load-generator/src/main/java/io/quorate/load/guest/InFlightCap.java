package io.quorate.load.guest;

import io.quorate.load.engine.LoadPlan;
import io.quorate.load.verdict.Remark;
import io.quorate.load.verdict.RemarkKind;
import io.quorate.load.workload.OperationSizes;
import java.util.Locale;

/** How many operations of a load fit into the servers at once. It is set before the load, and stays. */
public record InFlightCap(int operations, long roomBytes) {

    /** Lowers nothing. */
    public static final InFlightCap NONE = new InFlightCap(Integer.MAX_VALUE, Long.MAX_VALUE);

    private static final double MEGABYTE = 1e6;

    static InFlightCap of(final OperationSizes sizes, final boolean countsBuffers, final long roomBytes) {
        final long allowed = Costs.allowedIn(roomBytes);
        final long ifAllAreLong = allowed / costOf(sizes, sizes.longest(), countsBuffers);
        final long besideTwoLong =
                (allowed - 2 * Costs.stored(sizes.longest())) / costOf(sizes, sizes.usual(), countsBuffers);
        return new InFlightCap(
                (int) Math.min(Integer.MAX_VALUE, Math.max(1, Math.max(ifAllAreLong, besideTwoLong))), roomBytes);
    }

    /** A server holds the old value of a key until it has the new one. */
    private static long costOf(final OperationSizes sizes, final double length, final boolean countsBuffers) {
        final long buffered = countsBuffers ? Costs.buffered(length) : 0;
        return Math.max(sizes.keysAtOnce() * buffered, sizes.writes() ? buffered + Costs.stored(length) : 1);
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
                + (operations > 1 ? "fewer in flight" : "smaller values") + ", or a server with more room");
    }
}
