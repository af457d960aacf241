package io.quorate.transport.grpc;

import io.quorate.bench.Keys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Measures how the heap of nodes with memory engines grows with their keys. */
final class MemoryComparison implements Comparison {

    private final CompareOptions options;
    private final NodesProcess process;
    private final List<Map<String, Object>> rows = new ArrayList<>();

    MemoryComparison(final CompareOptions options, final NodesProcess process) {
        this.options = options;
        this.process = process;
    }

    @Override
    public boolean run() throws IOException, InterruptedException {
        final List<Integer> counts = options.memoryKeys();
        final Load load = Load.of(
                        options.replicas().get(0), options.valueBytes().get(0), false)
                .withKeys(counts.get(counts.size() - 1));
        try (Cluster nodes = Cluster.start(process, NodeKind.MEMORY, load.replicas())) {
            // What the first connection loads is no part of the data.
            load.preload(nodes.addresses(), Side.QUORATE_DIRECT.transport(nodes), 0, 1);
            final long emptyBytes = process.liveHeapBytes();
            int written = 0;
            for (final int count : counts) {
                load.preload(nodes.addresses(), Side.QUORATE_DIRECT.transport(nodes), written, count);
                written = count;
                add(load, count, (process.liveHeapBytes() - emptyBytes) / load.replicas());
            }
        }
        return true;
    }

    private void add(final Load load, final int count, final long heapBytes) {
        final Keys keys = load.keys();
        final long dataBytes = (long) count * (keys.lengthBytes() + load.value().length);
        System.out.printf(
                Locale.ROOT, "%,d keys, %,d bytes of data: %,d bytes of heap per node%n", count, dataBytes, heapBytes);
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put("keys", count);
        row.put("dataBytes", dataBytes);
        row.put("heapBytesPerNode", heapBytes);
        rows.add(row);
    }

    @Override
    public String section() {
        return "memory";
    }

    @Override
    public List<Map<String, Object>> rows() {
        return rows;
    }
}
