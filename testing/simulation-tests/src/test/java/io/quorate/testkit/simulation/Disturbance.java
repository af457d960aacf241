package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.SECOND;

import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.simulation.LoadedCluster.Job;
import io.quorate.testkit.simulation.LoadedCluster.Result;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.packet.PieceWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A load below the capacity, and one passing disturbance, all drawn from a seed.
 *
 * @param linkShare how much of the busiest link the load takes
 * @param nodeShare how much of the busiest node's time it takes
 * @param factor how many times the load exceeds the capacity, during a congestion or a peak
 */
record Disturbance(
        long seed,
        Deployment deployment,
        List<CallStream> streams,
        double linkShare,
        double nodeShare,
        Kind kind,
        double factor,
        long lastsNs) {
    static final int RECOVERY_TIMEOUTS = 5;

    private static final int MEASURED_TIMEOUTS = 5;
    private static final int FEWEST_MEASURED_CALLS = 400;

    static final double MOST_FAILURES = 0.01;

    /** It bounds the time that a seed takes to run. */
    private static final double MOST_BYTES_PER_TIMEOUT = 4e6;

    /** It bounds the heap that a seed takes. */
    private static final int LARGEST_IN_BATCH = 64_000;

    enum Kind {
        /** The links carry nothing. */
        STALL,
        /** The links carry less than the load. */
        CONGESTION,
        /** The load rises above the capacity. */
        PEAK,
        BROKEN_CONNECTIONS
    }

    /** Of the calls that began at least five timeouts after the disturbance. */
    record Failures(long failed, long calls) {
        double share() {
            return (double) failed / calls;
        }
    }

    static Disturbance draw(final long seed) {
        final SeededRandom random = new SeededRandom(seed).split("disturbance");
        final List<CallStream> mix = new ArrayList<>();
        for (int number = random.below(3); number >= 0; number--) {
            final Job job = Job.values()[random.below(Job.values().length)];
            final int size = drawSize(random);
            mix.add(new CallStream(
                    number, job, job == Job.BATCH ? Math.min(LARGEST_IN_BATCH, size) : size, random.logUniform(1, 30)));
        }
        final int roundTrips =
                mix.stream().mapToInt(CallStream::roundTrips).max().orElseThrow();
        final Deployment deployment = Deployment.draw(random, roundTrips, 0.7);
        final double scale = scaleOf(mix, deployment, random.logUniform(20, 500));
        final List<CallStream> streams =
                mix.stream().map(stream -> stream.times(scale)).toList();

        final double busiest = 0.1 + 0.75 * random.fraction();
        final double other = busiest * random.logUniform(0.02, 1);
        final boolean isLinkBusiest = random.chance(0.6);
        // The values of one call pass a link within an eighth of the timeout.
        final double largest = streams.stream()
                .mapToDouble(stream -> stream.keys() * stream.valueBytes())
                .max()
                .orElseThrow();
        final double highestShare = deployment.linkLoad(streams) * deployment.timeoutSeconds() / 8 / largest;
        return new Disturbance(
                seed,
                deployment,
                streams,
                Math.min(highestShare, isLinkBusiest ? busiest : other),
                isLinkBusiest ? other : busiest,
                Kind.values()[random.below(Kind.values().length)],
                random.logUniform(1.5, 10),
                (long) (random.logUniform(0.3, 4) * deployment.timeoutNs()));
    }

    private static int drawSize(final SeededRandom random) {
        return (int)
                switch (random.below(4)) {
                    case 0 -> random.logUniform(512, FrameFormat.MAX_ENTRY_BYTES);
                    case 1 -> random.logUniform(FrameFormat.MAX_ENTRY_BYTES, 400_000);
                    default -> random.logUniform(16, 512);
                };
    }

    /** The factor that gives the streams so many keys per timeout, or as many as a connection's pieces allow at its distance. */
    private static double scaleOf(final List<CallStream> mix, final Deployment deployment, final double keys) {
        final double keyRate = mix.stream()
                .mapToDouble(stream -> stream.rate() * stream.keys())
                .sum();
        final double byteRate = deployment.linkLoad(mix);
        final double pieceRate =
                0.7 * PieceWindow.BYTES * deployment.clients() * SECOND / Math.max(1, deployment.roundTripNs());
        final double highestByteRate = Math.min(pieceRate, MOST_BYTES_PER_TIMEOUT / deployment.timeoutSeconds());
        return Math.min(keys / deployment.timeoutSeconds() / keyRate, highestByteRate / byteRate);
    }

    /** The fixed window counts as recovered if it keeps half of the limit, so that chance alone does not decide between the two. */
    Optional<String> violation() {
        final Failures adaptive = run(true);
        if (adaptive.share() < MOST_FAILURES) {
            return Optional.empty();
        }
        final Failures fixed = run(false);
        return fixed.share() < MOST_FAILURES / 2
                ? Optional.of(this + ": " + adaptive + ", but with the fixed window " + fixed)
                : Optional.empty();
    }

    Failures run(final boolean isAdaptive) {
        final LoadedCluster load = deployment.start(seed, isAdaptive, streams);
        final SeededRandom random = load.world.random("calls");
        final double linkRate = deployment.linkLoad(streams) / linkShare;
        final List<Bandwidth> links = load.limitBandwidth(linkRate);
        load.limitCapacity((long) (nodeShare * SECOND / deployment.perNode(streams, CallStream::requestRate)), 0);

        final long timeoutNs = deployment.timeoutNs();
        final long beginNs = load.world.nowNs() + random.between(timeoutNs, 6 * timeoutNs);
        final long endNs = beginNs + (kind == Kind.BROKEN_CONNECTIONS ? 0 : lastsNs);
        final long measuredFromNs = endNs + RECOVERY_TIMEOUTS * timeoutNs;
        final double callRate = streams.stream().mapToDouble(CallStream::rate).sum();
        final long untilNs = measuredFromNs
                + Math.max(MEASURED_TIMEOUTS * timeoutNs, (long) (FEWEST_MEASURED_CALLS * SECOND / callRate));
        streams.forEach(stream -> stream.offer(load, random, load.world.nowNs(), untilNs));

        load.world.runUntil(beginNs);
        switch (kind) {
            case STALL -> links.forEach(link -> link.stallUntil(endNs));
            case CONGESTION -> links.forEach(link -> link.setRate(linkRate * linkShare / factor));
            case PEAK -> {
                final double added = factor / Math.max(linkShare, nodeShare) - 1;
                streams.forEach(stream -> stream.times(added).offer(load, random, beginNs, endNs));
            }
            case BROKEN_CONNECTIONS -> load.cluster.nodes().forEach(node -> node.breakConnections("reset by peer"));
        }
        load.world.runUntil(endNs);
        links.forEach(link -> link.setRate(linkRate));
        load.world.runUntil(untilNs);
        load.awaitCalls();
        return new Failures(
                load.count(call -> call.beganNs() >= measuredFromNs && call.result() != Result.SUCCEEDED),
                load.count(call -> call.beganNs() >= measuredFromNs));
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "seed %d: %s; %s, %.0f%% of a link, %.0f%% of a node; %s (%.1f times) for %.1f timeouts",
                seed,
                deployment,
                streams,
                100 * linkShare,
                100 * nodeShare,
                kind,
                factor,
                (double) lastsNs / deployment.timeoutNs());
    }
}
