package io.quorate.transport.grpc;

import io.quorate.bench.ChildJvm;
import io.quorate.bench.Logs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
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
final class NodesHost {

    private final Map<String, LoopbackNodes> clusters = new HashMap<>();

    /** What the process can be asked. */
    enum Request {
        /** Folder, kind, replicas. Answers the addresses of the nodes, of plain TCP, and of the hash map. */
        START,
        /** Folder, number of a node, fault. */
        FAULT,
        /** Folder. */
        STOP,
        /** Answers the bytes of heap in use after a collection. */
        HEAP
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
            case FAULT -> {
                Objects.requireNonNull(clusters.get(words.get(1)))
                        .set(Integer.parseInt(words.get(2)), Fault.valueOf(words.get(3)));
                yield List.of();
            }
            case STOP -> {
                Objects.requireNonNull(clusters.remove(words.get(1))).close();
                yield List.of();
            }
            case HEAP -> List.of(Long.toString(liveHeapBytes()));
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

    private static long liveHeapBytes() {
        // Twice, for what only cleaners and weak references held.
        ManagementFactory.getMemoryMXBean().gc();
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
