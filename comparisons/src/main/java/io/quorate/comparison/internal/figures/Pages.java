package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.plot.RowChart;
import io.quorate.comparison.internal.results.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Which figures stand on which page. Each stands between two markers; the text around them is written by hand. */
final class Pages {

    static final String RESULTS = "comparisons/results";

    private static final String README = "README.md";
    private static final String PERFORMANCE = "docs/performance.md";
    private static final String STUDIES = "comparisons/studies.md";
    private static final String CHART = "docs/plots/headline.svg";
    private static final String PAUSE_CHART = "docs/plots/pauses.svg";
    private static final String PAUSE_TEXT = "p99 of gets, while one server pauses for 100 ms of each second";
    private static final String END = "<!-- end of figures -->";

    private static final List<Block> BLOCKS = List.of(
            new Block(README, Part.PAUSES, Pages::pausePicture),
            new Block(README, "quorums", Part.DISK, QuorumTable::of),
            new Block(PERFORMANCE, "clock", Part.HEADLINE, results -> JobFigures.byClock(results, "in memory")),
            new Block(PERFORMANCE, "clock-on-disk", Part.DISK, results -> JobFigures.byClock(results, "on disk")),
            new Block(PERFORMANCE, Part.HEADLINE, JobFigures::throughput),
            new Block(PERFORMANCE, "wait", Part.HEADLINE, JobFigures::replicatedWrites),
            new Block(PERFORMANCE, Part.DISK, JobFigures::onDisk),
            new Block(PERFORMANCE, Part.COLD, JobFigures::beyondTheCaches),
            new Block(PERFORMANCE, "quorums", Part.DISK, QuorumTable::of),
            new Block(PERFORMANCE, Part.TRANSFERS, QuorumTable::ofTransfers),
            new Block(PERFORMANCE, Part.FLEET, FleetTable::of),
            new Block(PERFORMANCE, Part.PAUSES, Tables::pauses),
            new Block(PERFORMANCE, Part.OVERLOAD, OverloadFigures::table),
            new Block(PERFORMANCE, "kills", Part.CLUSTERS, Tables::kills),
            new Block(STUDIES, Part.CLUSTERS, Tables::clusters),
            new Block(STUDIES, Part.TRANSPORTS, Tables::transports),
            new Block(STUDIES, Part.BLOCKING, Tables::blocking),
            new Block(STUDIES, Part.TLS, Tables::tls),
            new Block(STUDIES, Part.REDIS, Tables::redis),
            new Block(STUDIES, Part.ATOMIC, Tables::atomic),
            new Block(STUDIES, Part.STEPS, Steps::table));

    private record Block(String page, String name, Part part, Function<Row, String> figures) {

        Block(final String page, final Part part, final Function<Row, String> figures) {
            this(page, part.toString(), part, figures);
        }
    }

    private Pages() {}

    /** The parts that the docs show. */
    static List<Part> parts() {
        return BLOCKS.stream().map(Block::part).distinct().toList();
    }

    /**
     * Returns the text of all pages and of the charts, by their path below the root. The figures of a part without stored results
     * stay as they are.
     */
    static Map<String, String> generate(final Path root, final Path results) throws IOException {
        final Map<String, String> files = new TreeMap<>();
        for (final Block block : BLOCKS) {
            final String page = files.containsKey(block.page())
                    ? files.get(block.page())
                    : Files.readString(root.resolve(block.page()));
            final String marker = "<!-- figures: " + block.name() + " -->";
            final int begin = page.indexOf(marker);
            final int end = page.indexOf(END, begin);
            if (begin < 0 || end < 0) {
                throw new IOException(block.page() + " needs the lines " + marker + " and " + END);
            }
            final Path file = block.part().file(results);
            files.put(
                    block.page(),
                    Files.exists(file)
                            ? page.substring(0, begin + marker.length()) + "\n\n" + figures(block, Row.read(file))
                                    + "\n\n" + page.substring(end)
                            : page);
        }
        if (Files.exists(Part.HEADLINE.file(results))) {
            files.put(CHART, JobFigures.chart(Row.read(Part.HEADLINE.file(results))));
        }
        if (Files.exists(Part.PAUSES.file(results))) {
            files.put(PAUSE_CHART, RowChart.draw(PAUSE_TEXT, Tables.pausedGets(Row.read(Part.PAUSES.file(results)))));
        }
        if (Files.exists(Part.OVERLOAD.file(results))) {
            files.put("docs/" + OverloadFigures.CHART, OverloadFigures.chart(Row.read(Part.OVERLOAD.file(results))));
        }
        return files;
    }

    private static String pausePicture(final Row results) {
        return Tables.pausedGets(results).stream()
                .map(bar -> bar.name() + " " + bar.label())
                .collect(Collectors.joining(", ", "![" + PAUSE_TEXT + ": ", "](" + PAUSE_CHART + ")"));
    }

    private static String figures(final Block block, final Row results) {
        return block.figures().apply(results) + "\n\n"
                + Markdown.paragraph(
                        "By `comparisons/figures " + block.part() + "`, on " + Evidence.origin(results) + ".");
    }
}
