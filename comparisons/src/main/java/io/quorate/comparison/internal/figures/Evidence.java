package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.results.Row;
import io.quorate.comparison.internal.rounds.Rounds;
import java.io.IOException;
import java.util.List;

/** What results need before the docs may show them. */
final class Evidence {

    private static final List<String> SECTIONS = List.of("jobs", "peers", "throughput", "writes", "counter", "steps");

    private Evidence() {}

    /** Throws unless every side was steady, and was measured long and often enough without a failure. */
    static void check(final Part part, final Row results) throws IOException {
        for (final String section : SECTIONS) {
            for (final Row row : results.rows(section)) {
                final String flaw = flaw(row, results.row("about").number("seconds"), part.publishedRounds());
                if (!flaw.isEmpty()) {
                    throw new IOException("no table is written of " + part + ", because " + row.text("side") + " "
                            + flaw + ": run comparisons/figures " + part + " on an idle machine");
                }
            }
        }
    }

    private static String flaw(final Row row, final double seconds, final Rounds needed) {
        final List<Row> samples = row.rows("samples");

        if (row.has("failed")
                || samples.stream().anyMatch(sample -> sample.has("failed") && sample.number("failed") > 0)) {
            return "had failures";
        }
        if (samples.size() < needed.count() || seconds < needed.seconds()) {
            return "has " + samples.size() + " rounds of " + seconds + " s, and needs " + needed.count() + " of "
                    + needed.seconds() + " s";
        }
        return row.has("warmUp") && row.row("warmUp").flag("steady") ? "" : "was not steady after its warm-up";
    }

    /** The machine, the Redis server and the commit. */
    static String origin(final Row results) {
        final Row about = results.row("about");
        final String jdk = about.text("jdk");
        return Markdown.whole(about.number("processors")) + " processors ("
                + about.text("processor").replaceAll("\\((R|TM)\\)| Processor| CPU", "") + "), JDK "
                + jdk.substring(jdk.lastIndexOf(' ') + 1).replaceFirst("[+-].*", "")
                + (about.has("redis") ? ", " + about.text("redis") : "") + ", commit "
                + about.text("commit");
    }
}
