package io.quorate.load.cli.run;

import io.quorate.load.check.CheckMode;
import io.quorate.load.cli.session.LoadSession;
import io.quorate.load.counter.CounterFindings;
import io.quorate.load.counter.Counters;
import io.quorate.load.report.CounterText;
import io.quorate.load.report.RunReport;
import io.quorate.load.report.RunSummary;
import io.quorate.load.report.ViolationLog;
import io.quorate.load.workload.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The counters of a run whose mix has some: read before the load, checked during it, and read again after it. */
final class RunCounters {

    private final LoadSession session;
    private final Workload workload;
    private final boolean isChecked;
    private final CounterFindings findings;
    private final Counters counters;

    RunCounters(final LoadSession session, final Workload workload, final CheckMode mode, final ViolationLog log) {
        this.session = session;
        this.workload = workload;
        this.isChecked = mode != CheckMode.OFF;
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

    /** Adds the results to the report and to the lines, and returns the number of violations. */
    long finish(final RunReport report, final RunSummary summary, final long failedConditions, final List<String> lines)
            throws InterruptedException {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put(CounterText.FAILED_CONDITIONS, failedConditions);
        lines.addAll(CounterText.conditionLines(failedConditions, summary.operations()));
        if (isChecked) {
            final String unread = session.readCounters(workload, counters, counters::isUsed);
            final Counters.Changes changes = counters.judgeTotals(System.nanoTime());
            members.putAll(CounterText.checkMembers(changes, findings, unread));
            lines.addAll(CounterText.checkLines(changes, findings, unread));
        }
        report.section(CounterText.MEMBER, members);
        return isChecked ? findings.count() : 0;
    }
}
