package io.quorate.load.internal.warmup;

import io.quorate.load.internal.engine.LoadEngine;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.LoadResult;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.engine.Overload;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.report.ReportRehearsal;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.target.Target;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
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

    /**
     * A short load comes first, with a warm-up of its own. The JVM must have seen a load end, and the next one begin on
     * new threads. Otherwise it discards its optimised code when the real load does that.
     */
    private static final long FIRST_PART_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Duration SHORTEST = Duration.ofSeconds(2);

    /** Whose target it is. */
    public enum Owner {
        /** The run has started it, and may load it as it likes. */
        RUN,
        /** It gets no more load than was asked for. */
        USER
    }

    private final LoadPlan plan;
    private final List<LoadPlan> parts;
    private final long neededOperations;
    private boolean isSteady;
    private long sent;

    private Warming(final LoadPlan.Builder load, final long limitNs) {
        this.plan = load.warmupNs(0).durationNs(limitNs).build();
        this.parts = List.of(
                load.warmupNs(FIRST_PART_NS / 2).durationNs(FIRST_PART_NS / 2).build(),
                load.warmupNs(0).durationNs(limitNs - FIRST_PART_NS).build());
        final double reachable =
                plan.schedule().ratePerSecond() * plan.totalNs() / TimeUnit.SECONDS.toNanos(1) / plan.shards();
        // Require no minimum number of operations if they would take more than half of the time limit at this rate.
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
        final int inFlight = isRaised
                ? Math.max(Math.max(load.pacers(), load.clients()), Math.min(OWN_IN_FLIGHT, load.maxInFlight()))
                : load.maxInFlight();
        return new Warming(
                LoadPlan.builder(load.workload().forWarming(), schedule)
                        .drainNs(load.drainNs())
                        .maxInFlight(inFlight)
                        .closed(load.closed())
                        .clients(load.clients())
                        // A backlog of the cold seconds would later be sent faster than was asked for.
                        .overload(Overload.SHED)
                        .pacers(load.pacers(), load.waiting())
                        .shard(load.shard(), load.shards()),
                (limit.compareTo(LIMIT) < 0 ? limit : LIMIT).toNanos());
    }

    /** {@return the load that it makes, if it takes until its limit} */
    public LoadPlan plan() {
        return plan;
    }

    /**
     * Runs it, once.
     *
     * @param check the check of the load that follows, which must know what is written here
     * @param compilingNs how long the compilers have worked so far
     * @param stopper is given a way to end it early
     */
    public Warmed run(
            final List<Target> clients,
            final OperationCheck check,
            final LongSupplier compilingNs,
            final Consumer<Runnable> stopper) {
        final long startNs = SystemNanoClock.INSTANCE.nanoTime();
        final RunRecorder recorder = new RunRecorder();
        final Steadiness steadiness = new Steadiness(plan.closed(), neededOperations, compilingNs.getAsLong());
        long writeIds = 0;
        try (ReportRehearsal report = new ReportRehearsal(plan.workload().mix())) {
            for (final LoadPlan part : parts) {
                final LoadEngine engine =
                        new LoadEngine(part.after(writeIds), clients, check, recorder, SystemNanoClock.INSTANCE);
                final long sentBefore = sent;
                stopper.accept(engine::stop);
                final LoadResult result = engine.run(now -> {
                    report.second(recorder, now);
                    sent = sentBefore + now.sent();
                    // After the load, the compilers are idle for lack of work.
                    if (!isSteady
                            && part.warmupNs() == 0
                            && now.elapsedNs() < part.totalNs()
                            && steadiness.isSteadyAfter(
                                    FIRST_PART_NS + now.elapsedNs(), sent, recorder.pace(), compilingNs.getAsLong())) {
                        isSteady = true;
                        engine.stop();
                    }
                });
                writeIds += engine.nextIndex();
                if (result.interrupted()) {
                    break;
                }
            }
        }
        return new Warmed(SystemNanoClock.INSTANCE.nanoTime() - startNs, sent, writeIds, isSteady, recorder.failures());
    }
}
