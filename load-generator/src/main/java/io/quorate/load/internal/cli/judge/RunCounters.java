package io.quorate.load.internal.cli.judge;

import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.counter.CounterFindings;
import io.quorate.load.internal.counter.Counters;
import io.quorate.load.internal.report.CounterText;
import io.quorate.load.internal.report.ViolationLog;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Eviction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The counters of a run whose mix has some: read before the load, checked during it, and read again after it. */
final class RunCounters {

    private final LoadSession session;
    private final Workload workload;
    private final boolean isChecked;
    private final CounterFindings findings;
    private final Counters counters;
    private Counters.Changes changes = new Counters.Changes(0, 0);
    private @Nullable String unread;

    RunCounters(final LoadSession session, final Workload workload, final CheckMode mode, final ViolationLog log) {
        this.session = session;
        this.workload = workload;
        this.isChecked = mode != CheckMode.OFF && session.target().eviction() != Eviction.ANY;
        this.findings =
                new CounterFindings(workload, isChecked ? log::acceptOfCounter : violation -> {}, System.nanoTime());
        this.counters = new Counters(workload.keyCount(), findings);
    }

    Counters counters() {
        return counters;
    }

    void loadBegins(final long nowNs) {
        findings.loadBegins(nowNs);
    }

    /** Reads the counters that the load has changed, and judges their growth. Once, before {@link #finish}. */
    void readBack() throws InterruptedException {
        if (isChecked) {
            unread = session.readCounters(workload, counters, counters::isUsed);
            changes = counters.judgeTotals(System.nanoTime());
        }
    }

    boolean isChecked() {
        return isChecked;
    }

    long violations() {
        return isChecked ? findings.count() : 0;
    }

    /** How many counters have lost a change. */
    int undone() {
        return isChecked ? findings.undone() : 0;
    }

    /** What a check that is not off has left out. */
    List<Gap> gaps() {
        if (!isChecked) {
            return List.of(new Gap("counters", "the target may evict them"));
        }
        return unread == null ? List.of() : List.of(new Gap("counters that were not read back", unread));
    }

    /** Adds the results to the report and to the lines, and returns the number of violations. */
    long finish(
            final Map<String, Object> sections,
            final long answeredConditions,
            final long failedConditions,
            final List<String> lines) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put(CounterText.FAILED_CONDITIONS, failedConditions);
        lines.addAll(CounterText.conditionLines(failedConditions, answeredConditions));
        if (isChecked) {
            members.putAll(CounterText.checkMembers(changes, findings, unread));
            lines.addAll(CounterText.checkLines(changes, findings));
        }
        sections.put(CounterText.MEMBER, members);
        return violations();
    }
}
