package io.quorate.bench.figures;

import io.quorate.bench.Spread;
import io.quorate.bench.atomic.AtomicComparison;
import io.quorate.bench.figures.Markdown.Column;
import io.quorate.bench.results.Row;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** The tables of atomic keys and etcd. */
final class AtomicTables {

    private static final double PERCENT = 100;
    private static final String SLOWEST = "slowestMs";
    private static final String IN_DOUBT = "inDoubt";

    private static final Map<String, String> WRITES = Map.of(
            AtomicComparison.OWN_KEYS, "each caller its own key, again and again",
            AtomicComparison.NEW_KEYS, "a new key each time");

    private static final Map<String, String> COUNTERS = Map.of(
            AtomicComparison.QUORATE, "Quorate: `increment`",
            AtomicComparison.ETCD, "etcd: each caller retries its transaction",
            AtomicComparison.ETCD_SHARED, "etcd: a client's callers share a transaction",
            AtomicComparison.ETCD_VERSION, "etcd: the key's version is the counter");

    private AtomicTables() {}

    static String all(final Row results) {
        return String.join(
                "\n\n",
                "**Compare-and-set on distinct keys,** per second, beside etcd "
                        + results.row("about").text("etcd") + ":",
                writes(results),
                "**One hot counter,** 8 clients with 16 callers each:",
                counter(results),
                "**One member is killed,** once, while 16 callers write their own keys:",
                kills(results));
    }

    private static String writes(final Row results) {
        return Markdown.table(
                Turns.in(results, "writes"),
                List.of(
                        new Column<>("load", load -> WRITES.getOrDefault(load.op(), load.op())),
                        new Column<>("in flight", load -> Integer.toString(load.inFlight())),
                        new Column<>("Quorate", load -> load.rate(AtomicComparison.QUORATE)),
                        new Column<>("etcd", load -> load.rate(AtomicComparison.ETCD)),
                        new Column<>(
                                "Quorate / etcd",
                                load -> load.ratio(AtomicComparison.QUORATE, AtomicComparison.ETCD))));
    }

    private static String counter(final Row results) {
        final Turns turns = Turns.in(results, "counter").get(0);
        return Markdown.table(
                results.rows("counter"),
                List.of(
                        new Column<>("how", row -> COUNTERS.getOrDefault(row.text("side"), row.text("side"))),
                        new Column<>("per second", row -> turns.rate(row.text("side"))),
                        new Column<>(
                                "Quorate / this",
                                row -> row.text("side").equals(AtomicComparison.QUORATE)
                                        ? ""
                                        : turns.ratio(AtomicComparison.QUORATE, row.text("side"))),
                        new Column<>("in doubt", AtomicTables::shareInDoubt),
                        new Column<>("increments of a client, least and most", AtomicTables::leastAndMost),
                        new Column<>(
                                "slowest, ms",
                                row -> Markdown.rounded(row.spread(SLOWEST, 1).max()))));
    }

    private static String shareInDoubt(final Row side) {
        final double inDoubt = Arrays.stream(side.samples(IN_DOUBT)).sum();
        final double all = inDoubt + Arrays.stream(byClient(side)).sum();
        return inDoubt == 0 ? "0" : String.format(Locale.ROOT, "%.3f%%", PERCENT * inDoubt / all);
    }

    private static String leastAndMost(final Row side) {
        final Spread spread = Spread.of(byClient(side));
        return Markdown.whole(spread.min()) + " to " + Markdown.whole(spread.max());
    }

    /** Each client's increments in all turns. */
    private static double[] byClient(final Row side) {
        final List<Row> samples = side.rows("samples");
        return IntStream.range(0, samples.get(0).texts("applied").size())
                .mapToDouble(client -> samples.stream()
                        .mapToDouble(sample ->
                                Double.parseDouble(sample.texts("applied").get(client)))
                        .sum())
                .toArray();
    }

    private static String kills(final Row results) {
        final List<Row> kills = results.rows("kills");
        final String span = Markdown.whole(kills.get(0).row("before").number("seconds")) + " s";
        return Markdown.table(
                kills,
                List.of(
                        new Column<>(
                                "killed",
                                kill -> kill.text("side").equals(AtomicComparison.QUORATE)
                                        ? "a Quorate node"
                                        : "etcd's leader"),
                        new Column<>(
                                "slowest in " + span + " before, ms",
                                kill -> Markdown.rounded(kill.row("before").number(SLOWEST))),
                        new Column<>(
                                "slowest in " + span + " after, ms",
                                kill -> Markdown.rounded(kill.row("after").number(SLOWEST))),
                        new Column<>(
                                "attempts that failed or stayed in doubt",
                                kill -> Markdown.whole(kill.row("after").number("failed")
                                        + kill.row("after").number(IN_DOUBT)))));
    }
}
