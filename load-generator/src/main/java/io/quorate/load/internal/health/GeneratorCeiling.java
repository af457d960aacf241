package io.quorate.load.internal.health;

import io.quorate.load.internal.engine.LoadEngine;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.LoadResult;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.target.NoOpTarget;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Target;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Measures the generator's highest rate, and its punctuality at half that rate: against a target that responds instantly, or against a real one, whose
 * client may cost more than the generator itself.
 *
 * <p><b>Threads.</b> {@link #measure} blocks; {@link #stop} may be called by any thread.
 *
 * <p><b>Guarantee.</b> Ends within a bounded time: the rate is doubled, a step each, until it is far from held.
 */
public final class GeneratorCeiling {

    /** How many operations it keeps in flight. */
    public static final int MAX_IN_FLIGHT = 64;

    private static final long SEED = 1;
    private static final int KEYS = 10_000;
    private static final int VALUE_BYTES = 128;
    private static final double FIRST_RATE = 200_000;
    private static final double HIGHEST_RATE = 100_000_000;

    /** A step that reaches less than this share of its rate has missed by more than a stall of the machine explains. */
    private static final double FAR_FROM_HELD = 0.6;

    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** What is due beyond the ceiling need not be sent. */
    private static final long DRAIN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int MIN_STEPS = 4;
    private static final long WARMUP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LATENESS_NS = TimeUnit.SECONDS.toNanos(3);

    private final Target target;
    private final Workload workload;
    private final String threads;
    private final long stepNs;
    private @Nullable LoadEngine running;
    private boolean stopped;

    /** Prepares a measurement of some eight seconds. */
    public GeneratorCeiling() {
        this(STEP_NS);
    }

    GeneratorCeiling(final long stepNs) {
        this(new NoOpTarget(), "get=95,put=5", ThreadAllocation.PACERS, stepNs);
    }

    /**
     * Prepares a measurement with a target's client, of some eight seconds. It reads keys that need not be there, and writes nothing.
     *
     * @param target a connected target; what all threads allocate counts, since its client has threads of its own
     */
    public GeneratorCeiling(final Target target) {
        this(target, "get=1", ThreadAllocation.ALL, STEP_NS);
    }

    private GeneratorCeiling(final Target target, final String mix, final String threads, final long stepNs) {
        this.target = target;
        this.workload = new Workload(SEED, Mix.parse(mix), KEYS, VALUE_BYTES);
        this.threads = threads;
        this.stepNs = stepNs;
    }

    /**
     * Measures.
     *
     * @return what the generator can do
     * @throws CancellationException if it was stopped
     */
    public Ceiling measure() {
        return measureIfServed().orElseThrow();
    }

    /** The same; empty if no operation succeeds. */
    public Optional<Ceiling> measureIfServed() {
        double most = 0;
        double rate = FIRST_RATE;
        double share = 1;
        // The lower steps also warm up what the higher ones need.
        for (int step = 0; rate <= HIGHEST_RATE && (step < MIN_STEPS || share > FAR_FROM_HELD); step++) {
            final double done = done(rate);
            most = Math.max(most, done);
            share = done / rate;
            if (share > FAR_FROM_HELD) {
                rate *= 2;
            }
        }
        return most == 0 ? Optional.empty() : Optional.of(atHalf(most));
    }

    /** Stops a running measurement. */
    public void stop() {
        final LoadEngine engine;
        synchronized (this) {
            stopped = true;
            engine = running;
        }
        if (engine != null) {
            engine.stop();
        }
    }

    private double done(final double rate) {
        final RunRecorder recorder = new RunRecorder();
        run(
                LoadPlan.builder(workload, Schedule.poisson(SEED, rate))
                        .durationNs(stepNs)
                        .drainNs(DRAIN_NS)
                        .maxInFlight(MAX_IN_FLIGHT)
                        .build(),
                recorder,
                null);
        long done = 0;
        for (final OperationType type : OperationType.values()) {
            done += recorder.succeededInWindow(type);
        }
        return done * (double) TimeUnit.SECONDS.toNanos(1) / stepNs;
    }

    private Ceiling atHalf(final double most) {
        final double rate = most / 2;
        final ThreadAllocation allocation = new ThreadAllocation(threads);
        final LoadPlan plan = LoadPlan.builder(workload, Schedule.poisson(SEED, rate))
                .warmupNs(WARMUP_NS)
                .durationNs(LATENESS_NS)
                .maxInFlight(MAX_IN_FLIGHT)
                .build();
        final LoadResult result = run(plan, new RunRecorder(), allocation);
        return new Ceiling(most, rate, result.lateness(), allocation.bytesPerOperation());
    }

    private LoadResult run(
            final LoadPlan plan, final RunRecorder recorder, final @Nullable ThreadAllocation allocation) {
        final LoadEngine engine;
        synchronized (this) {
            throwIfStopped();
            engine = new LoadEngine(plan, target, OperationCheck.NONE, recorder, SystemNanoClock.INSTANCE);
            running = engine;
        }
        final LoadResult result = engine.run(progress -> {
            if (allocation != null) {
                allocation.second(progress.sent());
            }
        });
        throwIfStopped();
        return result;
    }

    private synchronized void throwIfStopped() {
        if (stopped) {
            throw new CancellationException("the measurement was stopped");
        }
    }
}
