package io.quorate.bench.peers;

import io.quorate.bench.Spread;
import io.quorate.bench.WarmUp;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** What has been measured, as JSON and as tables of Markdown. Ratios are of the first peer, within each turn. */
final class PeerResults {

    private static final double P99 = 99;

    private final List<Peer> peers;
    private final int turns;
    private final double seconds;
    private final Map<Load, List<Sample>> samples = new LinkedHashMap<>();
    private final Map<Peer, String> facts = new LinkedHashMap<>();
    private final Map<Peer, WarmUp> warmUps = new LinkedHashMap<>();
    private final Map<Peer, String> capacities = new LinkedHashMap<>();

    /** What was measured under the same conditions. */
    private record Load(Peer peer, String workload, int inFlight) {}

    private record Sample(String op, int inFlight, double opsPerSecond, double p99Us, long failed) {}

    PeerResults(final List<Peer> peers, final int turns, final double seconds) {
        this.peers = peers;
        this.turns = turns;
        this.seconds = seconds;
        for (final String workload : PeerClient.WORKLOADS) {
            for (final Peer peer : peers) {
                for (final int inFlight : PeerClient.IN_FLIGHT) {
                    samples.put(new Load(peer, workload, inFlight), new ArrayList<>());
                }
            }
        }
    }

    void add(final Peer peer, final String workload, final int inFlight, final FinishedRun run) throws IOException {
        Objects.requireNonNull(samples.get(new Load(peer, workload, inFlight)))
                .add(new Sample(workload, inFlight, run.opsPerSecond(), run.responseUs(P99), run.failedCount()));
        final Row target = run.json().row("target");
        if (target.has("facts")) {
            facts.put(
                    peer,
                    target.row("facts").members().entrySet().stream()
                            .map(fact -> fact.getKey() + " " + fact.getValue())
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
    }

    void addWarmUp(final Peer peer, final WarmUp warmUp) {
        warmUps.put(peer, warmUp);
    }

    void addCapacity(final Peer peer, final String ratePerSecond) {
        capacities.put(peer, ratePerSecond);
    }

    /** Whether every load of every turn has ended without a failed operation. */
    boolean isComplete() {
        return samples.values().stream()
                .allMatch(loads -> loads.size() == turns && loads.stream().allMatch(load -> load.failed() == 0));
    }

    Results toResults() {
        return new Results()
                .about("turns", turns)
                .about("seconds", seconds)
                .section("clusters", peers.stream().map(this::described).toList(), true)
                .section("peers", samples.entrySet().stream().map(this::row).toList(), isComplete());
    }

    private Map<String, Object> described(final Peer peer) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("name", peer.name());
        members.put("put", peer.put());
        members.put("get", peer.get());
        members.put("facts", facts.getOrDefault(peer, ""));
        members.put("maximumPerSecond", capacities.getOrDefault(peer, ""));
        return members;
    }

    private Map<String, Object> row(final Map.Entry<Load, List<Sample>> entry) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("op", entry.getKey().workload());
        members.put("side", entry.getKey().peer().name());
        members.put("inFlight", entry.getKey().inFlight());
        members.put("warmUp", Objects.requireNonNull(warmUps.get(entry.getKey().peer())));
        members.put("samples", entry.getValue());
        return members;
    }

    /** The clusters, then what they have done. */
    String tables() {
        final StringBuilder text =
                new StringBuilder("| cluster | servers | most per second with p99 < 5 ms |\n|---|---|--:|\n");
        for (final Peer peer : peers) {
            text.append(String.format(
                    "| %s | %s | %s |%n",
                    peer.name(), facts.getOrDefault(peer, ""), capacities.getOrDefault(peer, "")));
        }
        for (final String workload : PeerClient.WORKLOADS) {
            text.append(String.format("%n%s, operations per second:%n%n", workload))
                    .append("| cluster | a put is in | a get returns |");
            PeerClient.IN_FLIGHT.forEach(
                    inFlight -> text.append(' ').append(inFlight).append(" in flight |"));
            text.append("\n|---|---|---|").append("--:|".repeat(PeerClient.IN_FLIGHT.size()));
            for (final Peer peer : peers) {
                text.append(String.format("%n| %s | %s | %s |", peer.name(), peer.put(), peer.get()));
                PeerClient.IN_FLIGHT.forEach(inFlight -> text.append(' ')
                        .append(cell(new Load(peer, workload, inFlight)))
                        .append(" |"));
            }
            text.append('\n');
        }
        return text.toString();
    }

    private String cell(final Load load) {
        final double[] values = values(load);
        final double[] references = values(new Load(peers.get(0), load.workload(), load.inFlight()));
        if (values.length == 0 || values.length != references.length) {
            return "failed";
        }
        final Spread spread = Spread.of(values);
        return String.format(
                Locale.ROOT,
                "%,.0f (%,.0f to %,.0f), %.2fx",
                spread.median(),
                spread.min(),
                spread.max(),
                Spread.ofRatios(values, references).median());
    }

    private double[] values(final Load load) {
        return samples.getOrDefault(load, List.of()).stream()
                .mapToDouble(Sample::opsPerSecond)
                .toArray();
    }
}
