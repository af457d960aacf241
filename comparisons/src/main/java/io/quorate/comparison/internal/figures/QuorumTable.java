package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.figures.Markdown.Column;
import io.quorate.comparison.internal.jobs.JobComparison;
import io.quorate.comparison.internal.jobs.QuorumClient;
import io.quorate.comparison.internal.jobs.QuorumJob;
import io.quorate.comparison.internal.jobs.TransferComparison;
import io.quorate.comparison.internal.results.Row;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The tables of the stores that wait for a majority. */
final class QuorumTable {
    private static final String QUORATE = QuorumClient.QUORATE.title();

    private QuorumTable() {}

    static String of(final Row results) {
        return Markdown.table(
                Load.in(results, JobComparison.SECTION).stream()
                        .sorted(Comparator.comparing(QuorumTable::jobOf).thenComparingInt(Load::inFlight))
                        .toList(),
                List.of(
                        new Column<>("job", load -> jobOf(load).title()),
                        new Column<>("threads", load -> Integer.toString(load.inFlight())),
                        new Column<>("Quorate, per second", load -> Markdown.rounded(load.rate(QUORATE))),
                        ratioTo(QuorumClient.CASSANDRA.title()),
                        ratioTo(QuorumClient.ZOOKEEPER.title()),
                        new Column<>(
                                "p99 of the three, in ms",
                                load -> p99(
                                        load,
                                        Arrays.stream(QuorumClient.values())
                                                .map(QuorumClient::title)
                                                .toList()))));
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

    private static QuorumJob jobOf(final Load load) {
        return QuorumJob.valueOf(load.op());
    }

    private static String p99(final Load load, final List<String> sides) {
        return sides.stream()
                .map(side -> Markdown.rounded(load.side(side).spread("p99Ms", 1).median()))
                .collect(Collectors.joining(" / "));
    }
}
