package io.quorate.load.internal.cli.search;

import io.quorate.load.internal.cli.judge.ConflictCount;
import io.quorate.load.internal.cli.judge.LoadChecks;
import io.quorate.load.internal.cli.judge.LoadRemarks;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.engine.LoadEngine;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.engine.LoadResult;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.health.GeneratorHealth;
import io.quorate.load.internal.health.Stalls;
import io.quorate.load.internal.record.Outage;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.report.CounterText;
import io.quorate.load.internal.report.RunSummary;
import io.quorate.load.internal.report.Verdict;
import io.quorate.load.internal.search.EarlyStop;
import io.quorate.load.internal.search.ProbeResult;
import io.quorate.load.internal.search.Prober;
import io.quorate.load.internal.search.SearchText;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.slo.ResponseTimes;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.warmup.Warmed;
import io.quorate.load.internal.warmup.WarmthWatch;
import io.quorate.load.internal.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Runs one load after the other against an open target.
 *
 * <p><b>Threads.</b> One thread runs loads; any thread may call {@link #stop}.
 */
final class EngineProber implements Prober {

    private static final long LONGEST_REST_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long REST_PARK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final double NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final double MEDIAN = 50;

    /** On a shared machine, the median of a light load drifts by so much without any stall. */
    private static final long DRIFT_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Plans an open-loop load. */
    @FunctionalInterface
    interface Planner {
        LoadPlan.Builder plan(Workload workload, int number, double rate, Duration measure, int inFlight);
    }

    private final LoadSession session;
    private final List<CountingTarget> clients;
    private final OperationCheck check;
    private final Planner planner;
    private final Workload workload;
    private final int maxInFlight;
    private final @Nullable Warmed warmed;
    private final NanoClock clock = SystemNanoClock.INSTANCE;
    private final long startNs = clock.nanoTime();
    private final List<Outage> outages = new ArrayList<>();
    private final List<Remark> remarks = new ArrayList<>();
    private List<String> lastFindings = List.of();
    private int number;
    private int usedClients;

    /** Each load goes on where the one before has ended, so that no key is inserted twice. */
    private long operations;

    private long unanswered;
    private long failedConditions;
    private long answeredConditions;
    private long noiseNs;
    private volatile @Nullable LoadEngine running;

    EngineProber(
            final LoadSession session,
            final Workload workload,
            final int maxInFlight,
            final LoadChecks checks,
            final Planner planner,
            final @Nullable Warmed warmed) {
        this.session = session;
        this.clients = session.clients().stream().map(CountingTarget::new).toList();
        this.usedClients = clients.size();
        this.check = checks.ofOperations();
        this.planner = planner;
        this.workload = workload;
        this.maxInFlight = maxInFlight;
        this.warmed = warmed;
        checks.loadBegins(startNs);
    }

    /** Sends the next loads by so many clients. The others stay connected. */
    void useClients(final int count) {
        usedClients = count;
    }

    private String withClients() {
        return clients.size() > 1 ? " with --clients=" + usedClients : "";
    }

    /** Stops the current load. The caller must prevent further ones. */
    void stop() {
        final LoadEngine engine = running;
        if (engine != null) {
            engine.stop();
        }
    }

    @Override
    public ProbeResult probe(final double rate, final Duration measure, final EarlyStop stop) {
        return run(next(rate, measure, maxInFlight).build(), stop, found -> keep(SearchText.rate(rate), found));
    }

    /** Runs a closed loop, once nothing of earlier loads is in flight. */
    ProbeResult probeClosed(final int inFlight, final Duration measure) {
        awaitRest();
        return run(
                next(1, measure, inFlight).closed(true).build(),
                (soFar, backlog) -> false,
                found -> keep(inFlight + " in flight", found));
    }

    private void keep(final String load, final List<Remark> found) {
        found.forEach(remark -> remarks.add(remark.after("at " + load + withClients() + ", ")));
        lastFindings = LoadVerdict.CLEAN.withRemarks(found).findings();
    }

    /** What the row of the last load must not hide. */
    String caveat() {
        return lastFindings.isEmpty() ? "" : " (" + String.join("; ", lastFindings) + ")";
    }

    private LoadPlan.Builder next(final double rate, final Duration measure, final int inFlight) {
        return planner.plan(
                        workload.skipping(operations).after(operations + (warmed == null ? 0 : warmed.writeIds())),
                        number++,
                        rate,
                        measure,
                        inFlight)
                .clients(usedClients);
    }

    private ProbeResult run(final LoadPlan asked, final EarlyStop stop, final Consumer<List<Remark>> onRemarks) {
        final LoadPlan plan = asked.cappedAt(session.cap().operations());
        final RunRecorder recorder = new RunRecorder();
        final WarmthWatch warmth = new WarmthWatch(plan, session::compilingNs);
        final LoadRemarks ofLoad = new LoadRemarks(asked, session.cap(), session.keepsValues());
        final ConflictCount conflicts = new ConflictCount(session);
        try (GeneratorHealth health = GeneratorHealth.start()) {
            final LoadEngine engine = new LoadEngine(plan, clients, check, recorder, clock);
            running = engine;
            if (session.isStopped()) {
                engine.stop();
            }
            warmth.startMeasuring();
            final LoadResult result = engine.run(now -> {
                conflicts.second(now);
                second(plan, engine, recorder, now, stop);
                health.sample();
                ofLoad.second(now);
                warmth.second(now, recorder.pace());
                if (now.phase() == LoadProgress.Phase.WARMUP) {
                    health.reset();
                    warmth.startMeasuring();
                }
            });
            running = null;
            recorder.endInterval(interval -> {});
            final RunSummary summary = RunSummary.of(plan, result, recorder, health.summary());
            operations += engine.nextIndex();
            outages.addAll(recorder.outages(startNs, engine.startNs() + plan.warmupNs() + result.measuredNs()));
            unanswered += summary.unanswered();
            failedConditions += recorder.failedConditions();
            answeredConditions += CounterText.answered(summary.operations());
            final ClientShares shares = ClientShares.of(plan, engine.succeededByClient(), conflicts.count());
            onRemarks.accept(ofLoad.finish(summary, recorder, warmth.end(warmed, result.measuredNs()), shares));
            return new ProbeResult(
                    Observed.of(recorder, summary.seconds()).finished(),
                    invalid(summary.verdict()),
                    doubt(summary.verdict()),
                    session.isStopped(),
                    summary.judgedBy(List.of()).timesHoldUpTo(),
                    Stalls.of(result.lateness()).plus(Stalls.of(health.summary().hiccups())),
                    clients.size() > 1 ? shares : null);
        }
    }

    /** Of all loads, with their warm-ups and the light ones between them. Times count from the first. */
    LoadChecks.Seen seen() {
        return new LoadChecks.Seen(
                List.of(),
                outages,
                0,
                warmed == null ? 0 : warmed.failed(),
                unanswered,
                answeredConditions,
                failedConditions);
    }

    /** With those that were inserted. */
    int keysUsed() {
        return workload.maxKeys(operations);
    }

    List<Remark> remarks() {
        return remarks;
    }

    private static void second(
            final LoadPlan plan,
            final LoadEngine engine,
            final RunRecorder recorder,
            final LoadProgress now,
            final EarlyStop stop) {
        recorder.endInterval(interval -> {});
        final long measuredNs = now.elapsedNs() - plan.warmupNs();
        // No early stop once the load is over: it is then judged as a whole.
        if (measuredNs >= NS_PER_SECOND && now.elapsedNs() < plan.totalNs()) {
            final Observed soFar = Observed.of(recorder, measuredNs / NS_PER_SECOND);
            if (stop.onSecond(soFar, now.queued() + now.inFlight())) {
                engine.stop();
            }
        }
    }

    private static @Nullable String invalid(final Verdict verdict) {
        return switch (verdict.status()) {
            case INVALID -> String.join("; ", verdict.reasons());
            case NONE -> "no operation was due: measure longer";
            default -> null;
        };
    }

    private static @Nullable String doubt(final Verdict verdict) {
        return verdict.status() == Verdict.Status.SUSPECT ? String.join("; ", verdict.reasons()) : null;
    }

    @Override
    public long settle(final double rate, final Duration measure) {
        if (!awaitRest()) {
            return Long.MAX_VALUE;
        }
        if (session.isStopped()) {
            return 0;
        }
        final ProbeResult light = run(next(rate, measure, maxInFlight).build(), (soFar, backlog) -> false, found -> {});
        noiseNs = DRIFT_NS + (long) light.stalls().p99Ns();
        return ResponseTimes.percentile(light.observed(), null, MEDIAN);
    }

    @Override
    public long noiseNs() {
        return noiseNs;
    }

    /** Returns false if operations are still in flight after a minute. */
    private boolean awaitRest() {
        final long restUntilNs = clock.nanoTime() + LONGEST_REST_NS;
        while (clients.stream().anyMatch(client -> client.underWay() > 0) && !session.isStopped()) {
            if (clock.nanoTime() - restUntilNs >= 0) {
                return false;
            }
            LockSupport.parkNanos(this, REST_PARK_NS);
        }
        return true;
    }
}
