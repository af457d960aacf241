package io.quorate.bench.figures;

import io.quorate.bench.plot.Plot;
import io.quorate.bench.results.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Which figures stand on which page. Each stands between two markers; the text around them is written by hand. */
final class Pages {

    static final String RESULTS = "benchmarks/results";

    private static final String README = "README.md";
    private static final String PERFORMANCE = "docs/performance.md";
    private static final String PEERS = "docs/peers.md";
    private static final String END = "<!-- end of figures -->";

    private static final List<Block> BLOCKS = List.of(
            new Block(README, "headline", Part.HEADLINE, RunTables::headline),
            new Block(README, "defaults", Part.START, RunTables::defaults),
            new Block(PEERS, "hazelcast", Part.HEADLINE, RunTables::hazelcast, "peers-ycsb-b.svg"),
            new Block(PEERS, "peers", Part.PEERS, RunTables::peers),
            new Block(PERFORMANCE, "direct-and-grpc", Part.HEADLINE, RunTables::directAndGrpc),
            new Block(PERFORMANCE, "start", Part.START, RunTables::start, "start.svg"),
            new Block(PERFORMANCE, "transports", Part.TRANSPORTS, CompareTables::transports),
            new Block(PERFORMANCE, "idle", Part.IDLE, CompareTables::idle),
            new Block(PERFORMANCE, "reads", Part.READS, CompareTables::reads),
            new Block(PERFORMANCE, "faults", Part.FAULTS, CompareTables::faults),
            new Block(PERFORMANCE, "sizes", Part.SIZES, CompareTables::sizes),
            new Block(PERFORMANCE, "tls", Part.TLS, CompareTables::tls),
            new Block(PERFORMANCE, "nodes", Part.NODES, CompareTables::nodes),
            new Block(PERFORMANCE, "memory", Part.MEMORY, CompareTables::memory),
            new Block(PERFORMANCE, "unary", Part.UNARY, CompareTables::unary),
            new Block("docs/storage-performance.md", "durable", Part.DURABLE, CompareTables::durable),
            new Block("docs/atomic-performance.md", "atomic", Part.ATOMIC, AtomicTables::all),
            new Block("docs/redis.md", "redis", Part.REDIS, CompareTables::redis));

    /** The plot is the name of one of the part's charts, or empty. */
    private record Block(String page, String name, Part part, Function<Row, String> figures, String plot) {

        Block(final String page, final String name, final Part part, final Function<Row, String> figures) {
            this(page, name, part, figures, "");
        }
    }

    private Pages() {}

    /**
     * Returns the text of all pages and plots, by their path below the root. The figures of a part without stored results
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
                            ? page.substring(0, begin + marker.length()) + "\n\n"
                                    + figures(block, Files.readString(file), files) + "\n\n" + page.substring(end)
                            : page);
        }
        return files;
    }

    /** Adds the block's plot to the files. */
    private static String figures(final Block block, final String json, final Map<String, String> files) {
        final Row results = Row.parse(json);
        final String figures = block.figures().apply(results) + "\n\n" + Origin.of(block.part(), results);
        final String chart =
                block.plot().isEmpty() ? null : Plot.draw(List.of(json)).get(block.plot());
        if (chart == null) {
            return figures;
        }
        files.put("docs/plots/" + block.plot(), chart);
        return figures + "\n\n![operations per second](plots/" + block.plot() + ")";
    }
}
