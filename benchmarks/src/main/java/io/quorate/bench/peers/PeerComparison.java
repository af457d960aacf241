package io.quorate.bench.peers;

import io.quorate.bench.WarmUp;
import io.quorate.bench.results.Results;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Warms each peer until it is steady, and then puts all under each load in turn.
 *
 * @param program the program
 * @param turns how often each peer gets each load
 * @param length of each load
 * @param longestWarmUp of each of Quorate's transports; the other clusters share no servers, and get twice as long
 */
public record PeerComparison(Program program, int turns, Duration length, Duration longestWarmUp) {

    /** Only the mixes are YCSB's. These keep the results with all clusters comparable with published ones. */
    static final List<String> SMALL_VALUES = List.of("--key-dist=zipf:0.99", "--value-size=128");

    /** {@return how Quorate and Hazelcast do under YCSB's loads as {@code quorate run} has them} */
    public Results withHazelcast() throws IOException, InterruptedException {
        try (PeerServers servers = PeerServers.quorateAndHazelcast(program)) {
            return printed(run(servers.peers(), List.of(), System.out::println));
        }
    }

    /**
     * {@return how all clusters do that are installed}
     *
     * @param cassandra file with the class path of Cassandra
     */
    public Results withAll(final Path cassandra) throws IOException, InterruptedException {
        try (PeerServers servers = PeerServers.all(program, cassandra)) {
            return printed(run(servers.peers(), SMALL_VALUES, System.out::println));
        }
    }

    private static Results printed(final PeerResults results) {
        System.out.println(results.tables());
        return results.toResults();
    }

    /** Tells {@code next} of each step before it begins. */
    PeerResults run(final List<Peer> peers, final List<String> loadOptions, final Consumer<String> next)
            throws IOException, InterruptedException {
        final PeerResults results = new PeerResults(peers, turns, length.toMillis() / 1e3);
        final List<PeerClient> clients = new ArrayList<>();
        try {
            next.accept("turn 0 of " + turns);
            for (final Peer peer : peers) {
                final PeerClient client = new PeerClient(program, peer, loadOptions, length);
                clients.add(client);
                final WarmUp warmUp =
                        client.warmUp(longestWarmUp.multipliedBy(peer.plugin().isEmpty() ? 1 : 2));
                System.out.println(peer.name() + ": " + warmUp);
                results.addWarmUp(peer, warmUp);
            }
            for (int turn = 1; turn <= turns; turn++) {
                next.accept("turn " + turn + " of " + turns);
                turn(clients, results);
            }
            return results;
        } finally {
            for (final PeerClient client : clients) {
                client.close();
            }
        }
    }

    private static void turn(final List<PeerClient> clients, final PeerResults results)
            throws IOException, InterruptedException {
        for (final String workload : PeerClient.WORKLOADS) {
            for (final int inFlight : PeerClient.IN_FLIGHT) {
                for (final PeerClient client : clients) {
                    try {
                        results.add(client.peer(), workload, inFlight, client.measure(workload, inFlight));
                    } catch (final FinishedRun.Unfinished e) {
                        System.out.println("FAILED: " + client.peer().name() + ": " + e.getMessage());
                    }
                }
            }
        }
    }
}
