package io.quorate.bench.internal.nodes;

import io.quorate.bench.internal.ChildJvm;
import io.quorate.bench.internal.Logs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The program of a {@link NodesProcess}. It starts and stops clusters of {@link LoopbackNodes}, which share its compiled
 * code. A request has a {@link Request} and its arguments. A cluster is named by its folder.
 */
public final class NodesHost {

    private final Map<String, LoopbackNodes> clusters = new HashMap<>();

    /** What the process can be asked. */
    public enum Request {
        /** Folder, kind, replicas. Answers the addresses of the nodes, of plain TCP, and of the hash map. */
        START,
        /** Folder. */
        STOP
    }

    private NodesHost() {}

    /**
     * Serves until standard input ends.
     *
     * @param args none
     */
    public static void main(final String[] args) throws IOException, InterruptedException {
        Logs.onlyWarnings();
        final NodesHost host = new NodesHost();
        try {
            ChildJvm.serve(host::answer);
        } finally {
            host.clusters.values().forEach(LoopbackNodes::close);
        }
    }

    private List<String> answer(final List<String> words) throws IOException, InterruptedException {
        return switch (Request.valueOf(words.get(0))) {
            case START -> start(words.get(1), NodeKind.valueOf(words.get(2)), Integer.parseInt(words.get(3)));
            case STOP -> {
                Objects.requireNonNull(clusters.remove(words.get(1))).close();
                yield List.of();
            }
        };
    }

    private List<String> start(final String folder, final NodeKind kind, final int replicas)
            throws IOException, InterruptedException {
        final LoopbackNodes nodes = LoopbackNodes.start(kind, replicas, Path.of(folder));
        clusters.put(folder, nodes);
        return Stream.of(nodes.addresses(), nodes.tcpAddresses(), nodes.mapAddresses())
                .map(list -> String.join(",", list))
                .toList();
    }
}
