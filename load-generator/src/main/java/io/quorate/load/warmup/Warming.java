package io.quorate.load.warmup;

import io.quorate.load.engine.LoadEngine;
import io.quorate.load.engine.LoadPlan;
import io.quorate.load.engine.LoadProgress;
import io.quorate.load.engine.OperationCheck;
import io.quorate.load.engine.Overload;
import io.quorate.load.record.Histograms;
import io.quorate.load.record.IntervalSink;
import io.quorate.load.record.RunRecorder;
import io.quorate.load.workload.Schedule;
import io.quorate.target.Target;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The first part of {@code --warmup auto}: a load of its own that runs until all is {@link Steadiness steady}. The
 * planned load follows it unchanged, so a seed gives the same operations however long this takes.
 *
 * <p>It records and checks like a measurement, and throws the times away. Otherwise that code would be compiled during
 * the measurement.
 *
 * <p><b>Threads.</b> One.
 */
public final class Warming {

    /** The longest that it takes. */
    public static final Duration LIMIT = Duration.ofSeconds(30);

    /** Enough to make all code hot within seconds, and little enough to leave the compilers most of two processors. */
    static final double OWN_RATE = 5_000;

    /** Keeps the raised rate from causing timeouts, for example with large values. */
    private static final int OWN_IN_FLIGHT = 16;

    /** Code that only a warm-up runs must be seen too, or the JVM discards its optimised code when it gets there. */
    private static final long UNRECORDED_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int REPORTS_PER_TAG = 3;
    private static final Duration SHORTEST = Duration.ofSeconds(2);

    /** Whose target it is. */
    public enum Owner {
        /** The run has started it, and may load it as it likes. */
        RUN,
        /** It gets no more load than was asked for. */
        USER
    }

    private final LoadPlan plan;
    private final long neededOperations;
    private boolean isSteady;
    private long sent;

    private Warming(final LoadPlan plan) {
        this.plan = plan;
        final double reachable =
                plan.schedule().ratePerSecond() * plan.totalNs() / TimeUnit.SECONDS.toNanos(1) / plan.shards();
        // Where they would take more than half of the limit, waiting for them only costs time.
        this.neededOperations = plan.closed() || reachable < 2 * Steadiness.OPERATIONS ? 0 : Steadiness.OPERATIONS;
    }

    /**
     * Plans the warming for a load.
     *
     * @param load what follows
     * @param owner whose target it is
     * @param limit the longest that it may take, if that is less than {@link #LIMIT}
     * @return null if there is no time, or if the target may get no load because the load begins at a rate of 0
     */
    public static @Nullable Warming before(final LoadPlan load, final Owner owner, final Duration limit) {
        final double askedRate = load.schedule().firstRatePerSecond();
        final boolean isRaised = owner == Owner.RUN && !load.closed() && askedRate < OWN_RATE;
        if (limit.compareTo(SHORTEST) < 0 || (askedRate == 0 && !isRaised)) {
            return null;
        }
        final Schedule schedule = load.schedule().atRate(isRaised ? OWN_RATE : askedRate);
        final int inFlight =
                isRaised ? Math.max(load.pacers(), Math.min(OWN_IN_FLIGHT, load.maxInFlight())) : load.maxInFlight();
        return new Warming(LoadPlan.builder(load.workload().forWarming(), schedule)
                .warmupNs(UNRECORDED_NS)
                .durationNs((limit.compareTo(LIMIT) < 0 ? limit : LIMIT).toNanos() - UNRECORDED_NS)
                .drainNs(load.drainNs())
                .maxInFlight(inFlight)
                .closed(load.closed())
                // A backlog of the cold seconds would later be sent faster than was asked for.
                .overload(Overload.SHED)
                .pacers(load.pacers(), load.waiting())
                .shard(load.shard(), load.shards())
                .build());
    }

    /** {@return the load that it makes, if it takes until its limit} */
    public LoadPlan plan() {
        return plan;
    }

    /**
     * Runs it, once.
     *
     * @param target what is warmed
     * @param check the check of the load that follows, which must know what is written here
     * @param compilingNs how long the compilers have worked so far
     * @param stopper is given a way to end it early
     * @return what it did
     */
    public Warmed run(
            final Target target,
            final OperationCheck check,
            final LongSupplier compilingNs,
            final Consumer<Runnable> stopper) {
        final RunRecorder recorder = new RunRecorder();
        final Steadiness steadiness = new Steadiness(plan.closed(), neededOperations, compilingNs.getAsLong());
        final LoadEngine engine = new LoadEngine(plan, target, check, recorder, SystemNanoClock.INSTANCE);
        final IntervalSink report = reportToNowhere();
        stopper.accept(engine::stop);
        engine.run(now -> {
            recorder.endInterval(report);
            sent = now.sent();
            if (!isSteady
                    && isWithinLimit(now)
                    && steadiness.isSteadyAfter(now.elapsedNs(), sent, recorder.pace(), compilingNs.getAsLong())) {
                isSteady = true;
                engine.stop();
            }
        });
        return new Warmed(
                SystemNanoClock.INSTANCE.nanoTime() - engine.startNs(),
                sent,
                engine.nextIndex(),
                isSteady,
                recorder.failures());
    }

    /** Does the costly part of what a run's report does each second, about as often as a run with replicas. */
    private static IntervalSink reportToNowhere() {
        final HistogramLogWriter log = new HistogramLogWriter(OutputStream.nullOutputStream());
        final Histogram sum = Histograms.empty();
        return interval -> {
            for (int i = 0; i < REPORTS_PER_TAG; i++) {
                log.outputIntervalHistogram(interval);
                sum.reset();
                sum.add(interval);
            }
        };
    }

    /** After the load, the compilers are idle for lack of work. */
    private boolean isWithinLimit(final LoadProgress now) {
        return now.elapsedNs() < plan.totalNs();
    }
}
