package io.quorate.load.internal.cli.judge;

import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.CheckSummary;
import io.quorate.load.internal.check.EarlierWrites;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.check.RegisterCheck;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.counter.ExpiringCheck;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.engine.Preload;
import io.quorate.load.internal.failover.CommandEnd;
import io.quorate.load.internal.failover.Failover;
import io.quorate.load.internal.failover.TimedCommand;
import io.quorate.load.internal.guard.ServerWatch;
import io.quorate.load.internal.record.Outage;
import io.quorate.load.internal.report.CheckText;
import io.quorate.load.internal.report.CounterText;
import io.quorate.load.internal.report.ViolationLog;
import io.quorate.load.internal.target.ReplicaView;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.load.internal.verdict.SavedVerdict;
import io.quorate.load.internal.verdict.Trouble;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Eviction;
import io.quorate.target.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** All checks of one command, over one load or many. Runs, sweeps and searches judge and remark by this. <b>Threads.</b> One. */
public final class LoadChecks {
    /** The lines that the checks of a healthy run may take. */
    private static final int CHECK_LINES = 3;

    /**
     * What the keys hold before the first load.
     *
     * @param loadRunNumber the stamp that {@code quorate load} gives values with this seed
     */
    public record Start(
            InitialValues values,
            int loadRunNumber,
            @Nullable Preload preload,
            @Nullable EarlierWrites earlier) {}

    /** What the loads have seen for themselves. */
    public record Seen(
            List<CommandEnd> commands,
            List<Outage> outages,
            long warmupNs,
            long failedInWarming,
            long unanswered,
            long answeredConditions,
            long failedConditions) {}

    /**
     * What was found.
     *
     * @param failover null without a sign of one
     * @param lines of the checks, and of what they have left out
     * @param remarks what commands that build on this one must repeat
     * @param sections members of the command's JSON file
     */
    public record Result(
            LoadVerdict verdict,
            @Nullable Failover failover,
            List<String> lines,
            List<Remark> remarks,
            Map<String, Object> sections) {
        /** {@return this verdict and that of the loads} A load that was stopped for space was not interrupted. */
        public LoadVerdict with(final LoadVerdict loads) {
            return verdict.plus(
                    verdict.count(Trouble.NO_SPACE) + verdict.count(Trouble.HARM) > 0
                            ? loads.without(Trouble.INTERRUPTED)
                            : loads);
        }
    }

    private final LoadSession session;
    private final LoadPlan plan;
    private final RunEvents events;
    private final int followedKeys;
    private final @Nullable RegisterCheck values;
    private final @Nullable RunCounters counters;
    private final @Nullable RunDocuments documents;

    /** They also shape the load, so they run even where they may not judge. */
    private final List<ExpiringCheck> expiring;

    private final List<ExpiringCheck> judging;
    private final LossCount losses;

    /** Follows the values of so many keys. The plan may be that of any of the loads. */
    public LoadChecks(
            final LoadSession session,
            final LoadPlan plan,
            final CheckMode mode,
            final int followedKeys,
            final RunEvents events,
            final ViolationLog log) {
        final Workload workload = plan.workload();
        final Target target = session.target();
        this.session = session;
        this.plan = plan;
        this.events = events;
        this.followedKeys = followedKeys;
        this.documents = workload.mix().hasDocuments() ? new RunDocuments(session, workload, mode, log) : null;
        this.values = workload.mix().hasPlainKeys() && documents == null
                ? CheckOptions.create(mode, workload, followedKeys, target.promise(), log, System.nanoTime())
                : null;
        if (values != null && plan.clients() > 1) {
            values.clientsShareKeys();
        }
        if (values != null && workload.hasTtls() && target.hasTtls()) {
            values.valuesExpire(target.eviction() != Eviction.NONE);
            if (workload.ttlMs() > 0) {
                values.allPutsExpireAfter(workload.ttlMs());
            }
        }
        this.counters = workload.mix().hasCounters() ? new RunCounters(session, workload, mode, log) : null;
        final boolean mayJudge = mode != CheckMode.OFF && target.eviction() == Eviction.NONE;
        this.expiring =
                ExpiringCheck.of(workload, mayJudge ? log::acceptOfCounter : violation -> {}, System.nanoTime());
        this.judging = mayJudge ? expiring : List.of();
        this.losses = new LossCount(session, plan, mode, values, counters, documents, judging);
    }

    /** Learns what the keys hold. With commands, a value of another run may come from a snapshot. */
    public void begin(final Start start, final List<TimedCommand> commands) throws InterruptedException {
        if (values != null) {
            values.followsAfter(start.earlier(), () -> commands.isEmpty() && events.isSteady());
            tellFirstValues(values, start, System.nanoTime());
        }
        if (documents != null && start.preload() != null) {
            documents.preloaded();
        }
        if (counters != null) {
            session.learnCounters(
                    plan.workload(),
                    counters.counters(),
                    start.values() != InitialValues.UNKNOWN,
                    plan.shard(),
                    plan.shards());
        }
    }

    /** A shard may speak for all keys, because it reads only its own. */
    private void tellFirstValues(final RegisterCheck check, final Start start, final long nowNs) {
        final int keys = Math.min(followedKeys, plan.workload().preloadedBelow());
        final Preload written = start.preload();
        if (start.values() != InitialValues.WRITTEN) {
            check.loaded(start.loadRunNumber(), start.values() == InitialValues.LOADED ? keys : 0, nowNs);
        } else if (written == null) {
            check.preloaded(keys, nowNs);
        } else if (written.hidden() == 0) {
            check.preloaded(keys, written.lowestTimestamp(), written.writerId(), nowNs);
        } else {
            // Some keys hold something else, and nobody knows for how long.
            check.loaded(plan.workload().runNumber(), 0, nowNs);
        }
    }

    /** {@return what an engine tells of its operations} */
    public OperationCheck ofOperations() {
        OperationCheck all = values == null ? OperationCheck.NONE : values;
        if (documents != null) {
            all = documents.beside(all);
        }
        for (final ExpiringCheck each : expiring) {
            all = each.beside(all);
        }
        return session.watched(counters == null ? all : counters.counters().beside(all), plan.workload());
    }

    /** Sets the time from which violations are dated. */
    public void loadBegins(final long nowNs) {
        if (values != null) {
            values.loadBegins(nowNs);
        }
        if (counters != null) {
            counters.loadBegins(nowNs);
        }
        if (documents != null) {
            documents.loadBegins(nowNs);
        }
        judging.forEach(each -> each.findings().loadBegins(nowNs));
    }

    /** {@return the number of violations so far} */
    public long violations() {
        return (values == null ? 0 : values.summary().violationCount())
                + (counters == null ? 0 : counters.violations())
                + (documents == null ? 0 : documents.violations())
                + judging.stream().mapToLong(each -> each.findings().count()).sum();
    }

    /** {@return whether values are checked} */
    public boolean followsValues() {
        return values != null;
    }

    /** Saves what {@code quorate verify} needs. */
    public void save(final Path file) throws IOException {
        Objects.requireNonNull(values).save(file, lastKey());
    }

    /** Reads keys back where that may show a loss, and sums up. Once, after the last load. */
    public Result finish(final Seen seen) throws InterruptedException {
        final Map<String, Object> sections = new LinkedHashMap<>();
        final List<String> lines = new ArrayList<>();
        final List<Remark> remarks = new ArrayList<>(RemarkKind.FAILED_CONDITIONS.ofEach(
                CounterText.conditionLines(seen.failedConditions(), seen.answeredConditions())));
        if (documents != null) {
            documents.finish(sections, lines);
        }
        final Failover failover = failover(seen);
        remarks.addAll(session.watch().finish());
        sections.put(ServerWatch.MEMBER, session.watch().members());
        final String noSpace = session.watch().problem();
        LoadVerdict verdict = LoadVerdict.CLEAN.withRemarks(remarks);
        if (noSpace != null) {
            sections.put(SavedVerdict.NO_SPACE, noSpace);
            lines.add(noSpace);
        }
        if (failover != null) {
            verdict = verdict.plus(failover.verdict());
            sections.put(Failover.MEMBER, failover.members());
            remarks.addAll(RemarkKind.OUTAGE.ofEach(failover.outageLines()));
        }
        if (values != null) {
            final CheckSummary found = values.summary();
            verdict = verdict.withCheck(found);
            sections.put(CheckText.MEMBER, CheckText.members(found));
            lines.addAll(CheckText.lines(found, values.violations()));
        }
        if (counters != null) {
            verdict = verdict.with(
                    Trouble.VIOLATIONS,
                    counters.finish(sections, seen.answeredConditions(), seen.failedConditions(), lines));
        }
        if (documents != null) {
            verdict = verdict.with(Trouble.VIOLATIONS, documents.violations());
        }
        for (final ExpiringCheck each : judging) {
            verdict = verdict.with(Trouble.VIOLATIONS, each.findings().count());
            sections.put(each.name(), CounterText.checkMembers(each));
            lines.addAll(CounterText.checkLines(each));
        }
        final List<Gap> gaps = new ArrayList<>(losses.gaps());
        if (values != null && values.unfollowed() > 0) {
            gaps.add(new Gap("requests", "the check has no memory for their keys", values.unfollowed()));
        }
        sections.put(Gap.MEMBER, Gap.membersOf(gaps));
        lines.addAll(Gap.lines(gaps, failover == null ? CHECK_LINES - lines.size() : gaps.size()));
        return new Result(verdict.withGaps(gaps), failover, lines, remarks, sections);
    }

    /** Returns null if there is no sign of a failover, and no command that may have caused one. */
    private @Nullable Failover failover(final Seen seen) throws InterruptedException {
        if (counters != null) {
            counters.readBack();
        }
        if (seen.commands().isEmpty()
                && seen.outages().isEmpty()
                && seen.failedInWarming() == 0
                && losses.found().count() == 0
                && !events.hasNewPrimary()) {
            return null;
        }
        // Only a Quorate client has a send window. Other clients fail to send when they have no connection.
        final ReplicaView replicas = session.replicas();
        final boolean areAllHealthy =
                replicas != null && replicas.summary().nodes().stream().allMatch(node -> node.outageCount() == 0);
        final Predicate<Outage> isOverload = outage -> areAllHealthy && outage.isOverload();
        return new Failover(
                seen.commands(),
                seen.outages().stream().filter(isOverload.negate()).toList(),
                seen.outages().stream().filter(isOverload).toList(),
                losses.count(this::lastKey),
                seen.warmupNs(),
                seen.failedInWarming(),
                seen.unanswered());
    }

    private byte[] lastKey() {
        return plan.workload().plainKey(followedKeys - 1);
    }
}
