package io.quorate.comparison.internal.peers;

import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Compares whole clusters by {@code quorate run}: warms each until it is steady, and then loads them in turn. */
public final class PeerComparison {

    private static final List<Integer> IN_FLIGHT = List.of(1, 16, 128);
    private static final Loads CLUSTERS = new Loads(List.of("ycsb-a", "ycsb-c"), IN_FLIGHT, List.of());
    private static final Duration WARM_UP_STEP = Duration.ofMillis(1_500);

    private final Program program;
    private final Rounds rounds;

    /** Each workload runs with each number in flight, which are in rising order. */
    record Loads(List<String> workloads, List<Integer> inFlight, List<String> options) {}

    /** Starts nothing yet. */
    public PeerComparison(final Program program, final Rounds rounds) {
        this.program = program;
        this.rounds = rounds;
    }

    /** {@return the throughput of Quorate, Redis Cluster and Hazelcast, and what the kill of a server costs each} */
    public Results clusters() throws IOException, InterruptedException {
        try (PeerServers servers = PeerServers.clusters(program)) {
            final Results results = printed(run(servers, CLUSTERS, System.out::println));
            final List<Kill> kills = new ArrayList<>();
            for (int round = 1; round <= rounds.count(); round++) {
                for (final PeerClient client : servers.clients()) {
                    kills.add(Kill.measure(client, servers.victimOf(client.peer())));
                }
            }
            return results.section("kills", kills, true);
        }
    }

    private static Results printed(final PeerResults results) {
        System.out.println(results.tables());
        return results.toResults();
    }

    /** Tells {@code next} of each step before it begins. */
    PeerResults run(final PeerServers servers, final Loads loads, final Consumer<String> next)
            throws IOException, InterruptedException {
        final List<Cell<PeerClient.Sample>> cells = new ArrayList<>();
        for (final String workload : loads.workloads()) {
            for (final int inFlight : loads.inFlight()) {
                servers.clients().forEach(client -> cells.add(client.cell(workload, inFlight, loads.options())));
            }
        }
        next.accept("turn 0 of " + rounds.count());
        for (final Peer peer : servers.peers()) {
            final List<Cell<PeerClient.Sample>> own = new ArrayList<>(cells);
            own.removeIf(cell -> !cell.side().equals(peer.name()));
            // A kept connection takes its capacity from the first run.
            Collections.reverse(own);
            System.out.println(peer.name() + ": " + rounds.warmUp(own, WARM_UP_STEP));
        }
        rounds.measure(cells, round -> next.accept("turn " + round + " of " + rounds.count()));
        return new PeerResults(servers.clients(), loads, rounds, cells);
    }
}
