package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import java.util.ArrayList;
import java.util.List;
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
            assertEquals(
                    keys.size() - 1,
                    client.atomic().getAll(keys).values().stream()
                            .filter(one -> one.orElseThrow().found())
                            .count());
            assertTrue(client.atomic().delete("key0").applied());
        }
    }
}
