package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;

import io.quorate.testkit.internal.SeededRandom;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Nodes, clients, and the network between them. A round trip takes from {@code roundTripNs} to that plus {@code jitterNs}. */
record Deployment(int nodes, int clients, long timeoutNs, long roundTripNs, long jitterNs) {
    private static final int MOST_CLIENTS = 24;

    /** A call with so many round trips takes at most this share of its timeout while nothing waits. */
    static Deployment draw(final SeededRandom random, final int roundTrips, final double share) {
        final int nodes = random.chance(0.75) ? 3 : 5;
        final int clients = (int) random.logUniform(1, MOST_CLIENTS + 1);
        final long timeoutNs = random.chance(0.4) ? Crowd.TIMEOUT_NS : (long) random.logUniform(200 * MS, 5 * SECOND);
        final double longestNs = share * timeoutNs / roundTrips;
        if (random.chance(0.25)) {
            return new Deployment(nodes, clients, timeoutNs, 0, (long) random.logUniform(MS / 5.0, longestNs / 4));
        }
        final double slowestNs = random.fraction() * longestNs;
        final double jitterNs = 0.4 * random.fraction() * slowestNs;
        return new Deployment(nodes, clients, timeoutNs, (long) (slowestNs - jitterNs), (long) jitterNs);
    }

    /** The clients have started, and the streams' keys have their values. */
    LoadedCluster start(final long seed, final boolean isAdaptive, final List<CallStream> streams) {
        final LoadedCluster load =
                new LoadedCluster(seed, nodes, clients, client -> isAdaptive, timeoutNs, roundTripNs, jitterNs / 2);
        streams.forEach(stream -> stream.preload(load));
        load.ended.clear();
        return load;
    }

    /** What the busiest node gets. With more nodes than replicas, the ring is a little uneven. */
    double perNode(final List<CallStream> streams, final ToDoubleFunction<CallStream> rate) {
        return streams.stream().mapToDouble(rate).sum() / nodes * (nodes > 3 ? 1.1 : 1);
    }

    /** The bytes per second on the busiest link. */
    double linkLoad(final List<CallStream> streams) {
        return Math.max(perNode(streams, CallStream::uploadRate), perNode(streams, CallStream::downloadRate));
    }

    double timeoutSeconds() {
        return (double) timeoutNs / SECOND;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d nodes, %d clients, timeout %d ms, round trip %d+%d ms",
                nodes,
                clients,
                timeoutNs / MS,
                roundTripNs / MS,
                jitterNs / MS);
    }
}
