package io.quorate.node.internal.peer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.SystemEnv;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrayRecordsTest {

    @ParameterizedTest
    @CsvSource({"2, 1", "1, 2"})
    void shouldSearchAnewWhenTheEpochOrTheFloorHasChanged(final long epoch, final long floor) {
        final NodeConfig config = NodeConfig.of(
                "node:1",
                IntStream.rangeClosed(1, 6)
                        .mapToObj(i -> NodeDescriptor.of("node:" + i))
                        .toList());
        final SystemEnv env = new SystemEnv("not started");
        final MemoryEngine engine = new MemoryEngine(env);
        final StorageNode writer =
                new StorageNode(NodeConfig.of("node:1", List.of(NodeDescriptor.of("node:1"))), engine, env);
        final LocalStore store = new LocalStore(
                config, engine, env, (request, reserve, sink) -> writer.handle(request, new NodeReply(), sink));
        final StrayRecords strays = new StrayRecords(store, () -> 0);
        assertTrue(strays.areNone(config.withEpoch(1).ringState(0), 1));

        final long now = HybridLogicalClock.of(env.wallMs(), 0);
        final List<PeerEntry> records = IntStream.range('a', 'z')
                .mapToObj(key -> new PeerEntry(new byte[] {(byte) key}, false, now, 1, new byte[1]))
                .toList();
        StoreTally.run(records, store::put, tally -> {});

        assertFalse(strays.areNone(config.withEpoch(epoch).ringState(0), floor));
    }
}
