package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.figures.Markdown.Column;
import io.quorate.comparison.internal.jobs.Client;
import io.quorate.comparison.internal.jobs.JobComparison;
import io.quorate.comparison.internal.jobs.TransferComparison;
import io.quorate.comparison.internal.results.Row;
import java.util.List;
import java.util.stream.Collectors;

/** The tables of the stores that wait for a majority. */
final class QuorumTable {
    private static final String QUORATE = Client.QUORATE.title();

    private QuorumTable() {}

    static String of(final Row results) {
        return Markdown.table(
                JobFigures.loadsOf(results, Client.CASSANDRA),
                List.of(
                        new Column<>("job", load -> JobFigures.jobOf(load).title()),
                        new Column<>("threads", load -> Integer.toString(load.inFlight())),
                        new Column<>("Quorate, per second", load -> Markdown.rounded(load.rate(QUORATE))),
                        ratioTo(Client.CASSANDRA.title()),
                        ratioTo(Client.ZOOKEEPER.title()),
                        new Column<>(
                                "p99 of the three, in ms",
                                load -> p99(
                                        load, List.of(QUORATE, Client.CASSANDRA.title(), Client.ZOOKEEPER.title())))));
    }

    static String ofTransfers(final Row results) {
        return Markdown.table(
                Load.in(results, JobComparison.SECTION),
                List.of(
                        new Column<>("threads", load -> Integer.toString(load.inFlight())),
                        new Column<>("Quorate, per second", load -> Markdown.rounded(load.rate(QUORATE))),
                        ratioTo(TransferComparison.SIDES.get(1)),
                        ratioTo(TransferComparison.SIDES.get(2)),
                        new Column<>("p99 of the three, in ms", load -> p99(load, TransferComparison.SIDES))));
    }

    private static Column<Load> ratioTo(final String peer) {
        return new Column<>("Quorate / " + peer, load -> Markdown.ratio(load.ratio(QUORATE, peer)));
    }

    private static String p99(final Load load, final List<String> sides) {
        return sides.stream()
                .map(side -> Markdown.rounded(load.side(side).spread("p99Ms", 1).median()))
                .collect(Collectors.joining(" / "));
    }
}
