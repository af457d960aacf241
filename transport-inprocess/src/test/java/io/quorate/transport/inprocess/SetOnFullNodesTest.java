package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.InDoubtException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.node.MemoryEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SetOnFullNodesTest {

    @Test
    void shouldSayFullAndKeepEveryKeyReadableWhenSetsFillTheNodes() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .storeLimits(Integer.MAX_VALUE, 1 << 20)
                        .start();
                QuorateClient client = cluster.client()) {
            final List<String> keys = new ArrayList<>();

            final QuorateException full = assertThrows(QuorateException.class, () -> {
                while (keys.size() < 20_000) {
                    keys.add("key" + keys.size());
                    client.atomic().set(keys.get(keys.size() - 1), "value");
                }
            });

            assertTrue(full.getMessage().contains("full"), full::getMessage);
            final long found = client.atomic().getAll(keys).values().stream()
                    .filter(one -> one.orElseThrow().found())
                    .count();
            assertTrue(
                    found == keys.size() - 1 || (found == keys.size() && full instanceof InDoubtException),
                    found + " of " + keys.size());
            assertTrue(client.atomic().delete("key0").applied());
        }
    }

    @Test
    void shouldCompleteASetByAGetWhenOnlyOneReplicaHadSpaceForIt() {
        final AtomicInteger opened = new AtomicInteger();
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .engines((config, env) -> new MemoryEngine(
                                env,
                                config.placement().hash(),
                                Integer.MAX_VALUE,
                                opened.getAndIncrement() == 0 ? 1 << 24 : 1 << 20))
                        .start();
                QuorateClient client = cluster.client()) {
            final AtomicInteger count = new AtomicInteger();
            assertThrows(OverloadedException.class, () -> {
                while (count.incrementAndGet() < 100_000) {
                    client.put("key" + count, "value");
                }
            });
            // A store that cannot split one segment may still have space in another.
            final String prefix = "k".repeat(200);
            final InDoubtException doubt = assertThrows(InDoubtException.class, () -> {
                while (count.incrementAndGet() < 100_000) {
                    client.atomic().set(prefix + count, "value");
                }
            });
            assertTrue(doubt.getMessage().contains("full"), doubt::getMessage);
            cluster.node(2).pause();

            assertEquals("value", client.atomic().get(prefix + count).text());
        }
    }
}
