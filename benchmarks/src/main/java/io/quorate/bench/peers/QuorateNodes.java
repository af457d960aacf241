package io.quorate.bench.peers;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.ServerGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Three memory nodes with default options, as they are compared with other clusters. */
public final class QuorateNodes implements AutoCloseable {

    /** Each has a copy of every key. */
    public static final int COUNT = 3;

    private final Program program;
    private final ServerGroup group;
    private final String seeds;

    private QuorateNodes(final Program program, final ServerGroup group, final String seeds) {
        this.program = program;
        this.group = group;
        this.seeds = seeds;
    }

    /**
     * Starts them, and waits until all vote.
     *
     * @param folder for their logs
     * @param advertised gives the port by which others reach a node's port
     */
    public static QuorateNodes start(final Program program, final Path folder, final IntUnaryOperator advertised)
            throws IOException, InterruptedException {
        final List<String> names = new ArrayList<>();
        final ServerGroup group = NodeGroup.start(program, COUNT, folder, port -> List.of(), port -> {
            final int reached = advertised.applyAsInt(port);
            names.add("127.0.0.1:" + reached);
            return reached;
        });
        final QuorateNodes nodes = new QuorateNodes(program, group, String.join(",", names));
        try {
            nodes.awaitHealthy();
            return nodes;
        } catch (final IOException | InterruptedException | RuntimeException e) {
            nodes.close();
            throw e;
        }
    }

    /** Their addresses, between commas. */
    String seeds() {
        return seeds;
    }

    /** {@return their URL, without options} */
    public String url() {
        return "quorate://" + seeds;
    }

    /** {@return the process of a node, counted from 0} */
    public ServerProcess node(final int number) {
        return (ServerProcess) group.member(number);
    }

    void awaitHealthy() throws IOException, InterruptedException {
        program.require(List.of("ring", "--target=" + url(), "--wait-healthy=2m"));
    }

    @Override
    public void close() {
        group.close();
    }
}
