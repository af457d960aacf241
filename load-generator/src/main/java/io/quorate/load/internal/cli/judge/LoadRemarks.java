package io.quorate.load.internal.cli.judge;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.engine.LoadResult;
import io.quorate.load.internal.guard.InFlightCap;
import io.quorate.load.internal.health.BusiestThread;
import io.quorate.load.internal.health.HealthSummary;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.report.OperationNotes;
import io.quorate.load.internal.report.RunSummary;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.load.internal.verdict.WarmUpSigns;
import io.quorate.load.internal.warmup.Warmth;
import java.util.ArrayList;
import java.util.List;

/** Follows one load, be it a run or a step of a sweep or search, and says what there is to remark on it. <b>Threads.</b> One. */
public final class LoadRemarks {
    private final LoadPlan asked;
    private final InFlightCap cap;
    private final boolean keepsValues;
    private BusiestThread busiest = new BusiestThread();

    /** A target that does not keep values is expected to find none. */
    public LoadRemarks(final LoadPlan asked, final InFlightCap cap, final boolean keepsValues) {
        this.asked = asked;
        this.cap = cap;
        this.keepsValues = keepsValues;
    }

    /** Call it once a second. The warm-up does not count. */
    public void second(final LoadProgress now) {
        if (now.phase() == LoadProgress.Phase.WARMUP) {
            busiest = new BusiestThread();
        } else {
            busiest.sample();
        }
    }

    /** {@return the remarks on the load, which has ended} */
    public List<Remark> finish(
            final RunSummary summary, final RunRecorder recorder, final Warmth warmth, final ClientShares clients) {
        final List<Remark> remarks =
                new ArrayList<>(RemarkKind.STILL_WARMING.ofEach(WarmUpSigns.lines(warmth.signs())));
        remarks.addAll(OperationNotes.of(summary, recorder, keepsValues));
        final LoadResult result = summary.result();
        final boolean hasShed = !result.interrupted() && result.sent() + result.overdue() < result.offered();
        if (cap.operations() < asked.maxInFlight()
                && (asked.closed() || asked.clients() > cap.operations() || result.blockedNs() > 0 || hasShed)) {
            remarks.add(cap.remarkOn(asked));
        }
        final HealthSummary health = summary.health();
        if (summary.plan().closed() && health != null) {
            busiest.limit(health).map(RemarkKind.BUSY_GENERATOR::of).ifPresent(remarks::add);
        }
        if (clients.count() > 1) {
            remarks.add(RemarkKind.CLIENT_SHARES.of(clients.line()));
        }
        return remarks;
    }
}
