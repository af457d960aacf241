package io.quorate.comparison.internal.peers;

import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.comparison.internal.rounds.Spread;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What has been measured, as JSON and as tables of Markdown. Ratios are of the first peer, within each round. */
final class PeerResults {

    private final List<Peer> peers;
    private final PeerComparison.Loads loads;
    private final Rounds rounds;
    private final List<Cell<PeerClient.Sample>> cells;
    private final Map<Peer, String> facts = new LinkedHashMap<>();

    PeerResults(
            final List<PeerClient> clients,
            final PeerComparison.Loads loads,
            final Rounds rounds,
            final List<Cell<PeerClient.Sample>> cells) {
        this.peers = clients.stream().map(PeerClient::peer).toList();
        this.loads = loads;
        this.rounds = rounds;
        this.cells = cells;
        clients.forEach(client -> facts.put(client.peer(), client.facts()));
    }

    /** Whether every load of every round has ended without a failed operation. */
    boolean isComplete() {
        return cells.stream()
                .noneMatch(cell -> cell.hasFailed()
                        || Spread.of(cell.values(PeerClient.Sample::failed)).max() > 0);
    }

    Results toResults() {
        return new Results()
                .about("turns", rounds.count())
                .about("seconds", rounds.seconds())
                .section("clusters", peers.stream().map(this::described).toList(), true)
                .section("peers", cells.stream().map(Cell::row).toList(), isComplete());
    }

    private Map<String, Object> described(final Peer peer) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("name", peer.name());
        members.put("put", peer.put());
        members.put("get", peer.get());
        members.put("facts", facts.getOrDefault(peer, ""));
        return members;
    }

    /** The clusters, then what they have done. */
    String tables() {
        final StringBuilder text = new StringBuilder("| cluster | servers |\n|---|---|\n");
        for (final Peer peer : peers) {
            text.append(String.format("| %s | %s |%n", peer.name(), facts.getOrDefault(peer, "")));
        }
        for (final String workload : loads.workloads()) {
            text.append(String.format("%n%s, operations per second:%n%n", workload))
                    .append("| cluster | a put is in | a get returns |");
            loads.inFlight()
                    .forEach(inFlight -> text.append(' ').append(inFlight).append(" in flight |"));
            text.append("\n|---|---|---|").append("--:|".repeat(loads.inFlight().size()));
            for (final Peer peer : peers) {
                text.append(String.format("%n| %s | %s | %s |", peer.name(), peer.put(), peer.get()));
                cells.stream()
                        .filter(cell ->
                                cell.side().equals(peer.name()) && cell.op().equals(workload))
                        .forEach(cell -> text.append(' ').append(text(cell)).append(" |"));
            }
            text.append('\n');
        }
        return text.toString();
    }

    private String text(final Cell<PeerClient.Sample> cell) {
        final Cell<PeerClient.Sample> reference = cell.beside(peers.get(0).name(), cells);
        if (cell.hasFailed() || reference.hasFailed()) {
            return "failed";
        }
        final Spread spread = Spread.of(cell.values(Cell.Sample::opsPerSecond));
        return String.format(
                Locale.ROOT,
                "%,.0f (%,.0f to %,.0f), %.2fx",
                spread.median(),
                spread.min(),
                spread.max(),
                cell.relativeTo(reference).median());
    }
}
