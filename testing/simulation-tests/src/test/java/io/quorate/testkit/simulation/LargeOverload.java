package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.SECOND;

import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.simulation.LoadedCluster.Job;
import io.quorate.testkit.simulation.LoadedCluster.Result;
import io.quorate.transport.internal.frame.FrameFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Large values overload the links, beside small calls that would fit many times over. All is drawn from a seed.
 *
 * @param large the load that the links can just carry
 * @param factor how many times that the clients offer
 */
record LargeOverload(long seed, Deployment deployment, CallStream small, CallStream large, double factor) {
    private static final int SETTLING_TIMEOUTS = 5;
    private static final int MEASURED_TIMEOUTS = 5;

    /** Beyond the smallest large values. It bounds the heap that a seed takes. */
    private static final double MOST_BYTES_PER_TIMEOUT = 4e6;

    /** {@code largeServed} is a share of the links' capacity, once the overload has lasted for five timeouts. */
    record Figures(long smallFailed, long smallCalls, double largeServed) {}

    static LargeOverload draw(final long seed) {
        final SeededRandom random = new SeededRandom(seed).split("large overload");
        final Job smallJob = Job.values()[random.below(Job.values().length)];
        final Job largeJob = Job.values()[random.below(Job.values().length)];
        final Deployment deployment = Deployment.draw(random, 2, 0.3);
        final double drawnBytes = random.logUniform(FrameFormat.MAX_ENTRY_BYTES + 1, 200_000);
        final int callKeys = new CallStream(0, largeJob, 0, 1).keys();
        // One value of each client passes a link within a quarter of the timeout, and a batch within half of it.
        final double keys = Math.max(4 * deployment.clients(), 2 * callKeys) * random.logUniform(1, 4);
        final int largeBytes = (int) Math.min(drawnBytes, FrameFormat.MAX_ENTRY_BYTES + MOST_BYTES_PER_TIMEOUT / keys);
        final CallStream one = new CallStream(0, largeJob, largeBytes, 1);
        final double linkRate = keys * largeBytes / deployment.timeoutSeconds();
        final CallStream large = one.times(linkRate / deployment.linkLoad(List.of(one)));

        final CallStream any = new CallStream(1, smallJob, (int) random.logUniform(16, 1_000), 1);
        final double wantedRate = random.logUniform(10, 200) / deployment.timeoutSeconds() / any.keys();
        final double highestRate = 0.05 * linkRate / deployment.linkLoad(List.of(any));
        return new LargeOverload(
                seed, deployment, any.times(Math.min(wantedRate, highestRate)), large, random.logUniform(1.3, 5));
    }

    Optional<String> violation() {
        final Figures adaptive = run(true);
        if (adaptive.smallFailed() == 0) {
            return Optional.empty();
        }
        final Figures fixed = run(false);
        return adaptive.smallFailed() > fixed.smallFailed()
                ? Optional.of(this + ": " + adaptive + ", but with the fixed window " + fixed)
                : Optional.empty();
    }

    Figures run(final boolean isAdaptive) {
        final LoadedCluster load = deployment.start(seed, isAdaptive, List.of(small, large));
        small.rehearse(load);
        large.times(factor).rehearse(load);
        load.ended.clear();
        final SeededRandom random = load.world.random("calls");
        load.limitBandwidth(deployment.linkLoad(List.of(large)));

        final long timeoutNs = deployment.timeoutNs();
        final long beginNs = load.world.nowNs() + random.between(0, 4 * timeoutNs);
        final long measuredFromNs = beginNs + SETTLING_TIMEOUTS * timeoutNs;
        final long untilNs = measuredFromNs + MEASURED_TIMEOUTS * timeoutNs;
        small.offer(load, random, load.world.nowNs(), untilNs);
        large.times(0.3).offer(load, random, load.world.nowNs(), beginNs);
        large.times(factor).offer(load, random, beginNs, untilNs);
        load.world.runUntil(untilNs);
        load.awaitCalls();

        final long largeServed = load.count(call -> call.valueBytes() == large.valueBytes()
                && call.result() == Result.SUCCEEDED
                && call.endedNs() >= measuredFromNs
                && call.endedNs() < untilNs);
        return new Figures(
                load.count(call -> call.valueBytes() == small.valueBytes() && call.result() != Result.SUCCEEDED),
                load.count(call -> call.valueBytes() == small.valueBytes()),
                largeServed / (large.rate() * (untilNs - measuredFromNs) / SECOND));
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "seed %d: %s; %s, beside %.1f times %s", seed, deployment, small, factor, large);
    }
}
