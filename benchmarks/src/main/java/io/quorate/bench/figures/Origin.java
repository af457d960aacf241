package io.quorate.bench.figures;

import io.quorate.bench.results.Row;
import java.util.List;
import java.util.stream.Stream;

/** The note below figures that says where they are from. */
final class Origin {

    private Origin() {}

    static String of(final Part part, final Row results) {
        final Row about = results.row("about");
        final String jdk = about.text("jdk");
        return Markdown.paragraph("Measured " + turns(part, about) + "on "
                + Markdown.whole(about.number("processors")) + " processors ("
                + about.text("processor").replaceAll("\\((R|TM)\\)| Processor| CPU", "") + "), JDK "
                + jdk.substring(jdk.lastIndexOf(' ') + 1).replaceFirst("[+-].*", "") + ", commit "
                + about.text("commit") + "." + warmUp(results) + " To repeat: `benchmarks/figures " + part + "`.");
    }

    private static String turns(final Part part, final Row about) {
        if (part == Part.MEMORY || part == Part.START) {
            return "";
        }
        return "in " + Markdown.whole(about.number(about.has("turns") ? "turns" : "rounds")) + " turns of "
                + about.number("seconds") + " s ";
    }

    /** Says so if a bound ended a warm-up. */
    private static String warmUp(final Row results) {
        final List<String> peers = unsteady(results.rows("peers").stream());
        if (!peers.isEmpty()) {
            return " The warm-up of " + String.join(", ", peers) + " ended at its time limit.";
        }
        return unsteady(results.rows("throughput").stream()).isEmpty() ? "" : " The warm-up ended at its time limit.";
    }

    private static List<String> unsteady(final Stream<Row> rows) {
        return rows.filter(row -> row.has("warmUp") && !row.row("warmUp").flag("steady"))
                .map(row -> row.text("side"))
                .distinct()
                .toList();
    }
}
