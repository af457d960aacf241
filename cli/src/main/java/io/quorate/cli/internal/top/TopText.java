package io.quorate.cli.internal.top;

import io.quorate.cli.internal.data.SafeText;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.ring.internal.ByteCounts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lays a tally out for people. Names and keys come last in their lines, since they have any length. */
final class TopText {
    /** Below this, a rate gets a decimal. */
    private static final int WHOLE_FROM = 10;

    private static final int PERCENT = 100;

    private final Tally tally;
    private final int limit;
    private final List<String> lines = new ArrayList<>();

    private TopText(final Tally tally, final int limit) {
        this.tally = tally;
        this.limit = limit;
    }

    static List<String> of(final Tally tally, final int limit) {
        final TopText text = new TopText(tally, limit);
        text.summary("");
        text.usages("KEY", tally.keys(limit).both());
        text.usages("PREFIX", tally.prefixes(limit).both());
        text.contested();
        text.clients();
        return text.lines;
    }

    /** For a tally of one key. */
    static List<String> ofKey(final Tally tally, final int limit, final byte[] key) {
        final TopText text = new TopText(tally, limit);
        text.summary(" of key " + SafeText.escaped(key));
        text.clientTable(
                List.of("CALLS/S", "WRITES/S", "BYTES/S"),
                tally.clients().stream().filter(client -> client.calls > 0).toList(),
                client -> List.of(text.rate(client.calls), text.rate(client.writes), text.size(client.bytes)));
        return text.lines;
    }

    private void summary(final String subject) {
        final Set<String> members = new HashSet<>(tally.answered());
        members.addAll(tally.problems().keySet());
        lines.add(String.format(
                Locale.ROOT,
                "%s calls/s, %s/s%s; %d of %d nodes, %.1f s",
                rate(tally.calls()),
                size(tally.bytes()),
                subject,
                tally.answered().size(),
                members.size(),
                tally.seconds()));
        tally.problems()
                .forEach((name, problem) -> lines.add((tally.answered().contains(name) ? "in part  " : "missing  ")
                        + name + "  " + OptionNames.in(problem)));
    }

    private void usages(final String title, final List<Usage> usages) {
        if (usages.isEmpty() && tally.calls() > 0) {
            lines.add("");
            lines.add("no " + title.toLowerCase(Locale.ROOT) + " stands out");
        }
        table(
                3,
                List.of("CALLS/S", "WRITES/S", "BYTES/S", "BUSIEST CLIENT", title),
                usages.stream()
                        .map(usage -> List.of(
                                rate(usage.calls),
                                rate(usage.writes),
                                size(usage.bytes),
                                busiestClientOf(usage),
                                usage.subject.textWithKind()))
                        .toList());
    }

    private static String busiestClientOf(final Usage usage) {
        final Map.Entry<ClientTally, Double> busiest = usage.busiestClient();
        return busiest == null
                ? "-"
                : String.format(
                        Locale.ROOT,
                        "%3.0f%% %s",
                        PERCENT * busiest.getValue(),
                        busiest.getKey().label());
    }

    private void contested() {
        table(
                3,
                List.of("RIVALS", "WRITES/S", "COLLISIONS/S", "ATOMIC KEY"),
                tally.contested(limit).stream()
                        .map(usage -> List.of(
                                Integer.toString(usage.rivalCount()),
                                rate(usage.writes),
                                rate(usage.collisions),
                                usage.subject.text()))
                        .toList());
    }

    private void clients() {
        clientTable(
                List.of("CALLS/S", "REQUESTS/S", "TRAFFIC/S", "REFUSED/S"),
                tally.clients(),
                client -> List.of(
                        rate(client.calls),
                        rate((double) client.counts.requests()),
                        size((double) client.counts.bytes()),
                        rate((double) client.counts.refusals())));
    }

    private void clientTable(
            final List<String> titles,
            final List<ClientTally> clients,
            final Function<ClientTally, List<String>> figures) {
        final List<String> header = new ArrayList<>(titles);
        header.addAll(List.of("RELEASE", "ADDRESS", "PRINCIPAL", "CLIENT"));
        final List<List<String>> rows = new ArrayList<>();
        for (final ClientTally client : clients.subList(0, Math.min(limit, clients.size()))) {
            final List<String> row = new ArrayList<>(figures.apply(client));
            row.add(
                    client.identity.release() == ReleaseNumber.UNKNOWN
                            ? "-"
                            : Integer.toString(client.identity.release()));
            Stream.of(client.address(), client.principal(), client.name())
                    .forEach(text -> row.add(text.isEmpty() ? "-" : text));
            rows.add(row);
        }
        table(titles.size() + 1, header, rows);
        if (clients.size() > limit) {
            lines.add("and " + (clients.size() - limit) + " more: see --limit and --json");
        }
    }

    /** The first {@code figureCount} columns are aligned to the right. A table without rows is left out. */
    private void table(final int figureCount, final List<String> header, final List<List<String>> body) {
        if (body.isEmpty()) {
            return;
        }
        final List<List<String>> rows =
                Stream.concat(Stream.of(header), body.stream()).toList();
        final int[] widths = IntStream.range(0, header.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .toArray();
        lines.add("");
        for (final List<String> row : rows) {
            final StringBuilder line = new StringBuilder();
            for (int column = 0; column < row.size() - 1; column++) {
                final String gap = " ".repeat(widths[column] - row.get(column).length());
                line.append(column < figureCount ? gap + row.get(column) : row.get(column) + gap)
                        .append("  ");
            }
            lines.add(line + row.get(row.size() - 1));
        }
    }

    private String rate(final double sum) {
        final double rate = tally.perSecond(sum);
        return String.format(Locale.ROOT, rate > 0 && rate < WHOLE_FROM ? "%.1f" : "%.0f", rate);
    }

    private String size(final double sum) {
        return ByteCounts.text(Math.round(tally.perSecond(sum)));
    }
}
