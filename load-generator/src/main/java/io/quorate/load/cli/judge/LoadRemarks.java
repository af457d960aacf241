package io.quorate.load.cli.judge;

import io.quorate.load.engine.LoadProgress;
import io.quorate.load.guest.ServerWatch;
import io.quorate.load.health.BusiestThread;
import io.quorate.load.health.HealthSummary;
import io.quorate.load.record.RunRecorder;
import io.quorate.load.report.ClientShares;
import io.quorate.load.report.OperationNotes;
import io.quorate.load.report.RunSummary;
import io.quorate.load.verdict.Remark;
import io.quorate.load.verdict.RemarkKind;
import io.quorate.load.verdict.WarmUpSigns;
import io.quorate.load.warmup.Warmth;
import java.util.ArrayList;
import java.util.List;

/** Follows one load, be it a run or a step of a sweep or search, and says what there is to remark on it. <b>Threads.</b> One. */
public final class LoadRemarks {
    private final ServerWatch servers;
    private final boolean keepsValues;
    private BusiestThread busiest = new BusiestThread();
    private long heldBackBefore;

    /** A target that does not keep values is expected to find none. */
    public LoadRemarks(final ServerWatch servers, final boolean keepsValues) {
        this.servers = servers;
        this.keepsValues = keepsValues;
        this.heldBackBefore = servers.heldBackCount();
    }

    /** Call it once a second. The warm-up does not count. */
    public void second(final LoadProgress now) {
        if (now.phase() == LoadProgress.Phase.WARMUP) {
            busiest = new BusiestThread();
            heldBackBefore = servers.heldBackCount();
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
        servers.heldBackSince(heldBackBefore).ifPresent(remarks::add);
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
