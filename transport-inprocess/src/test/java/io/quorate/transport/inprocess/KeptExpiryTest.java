package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.AtomicKeys;
import io.quorate.AtomicMap;
import io.quorate.AtomicValue;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class KeptExpiryTest {
    @Test
    void shouldKeepTheExpiryWhenAnyWriteGoesThroughTheView() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = cluster.clientBuilder().connect()) {
            final AtomicKeys expiring = client.atomic().withTtl(Duration.ofHours(1));
            final AtomicValue first = expiring.put("tokens/a", "1").value();
            final AtomicKeys keys = expiring.withKeptExpiry();
            final AtomicMap<String> map = keys.map("tokens", Codec.TEXT);

            keys.replace("tokens/a", "2", first.version());
            keys.put("tokens/a", "3");
            map.replace("a", "4", keys.set("tokens/a", "set"));
            client.atomic().async().withKeptExpiry().increment("tokens/a", 1).join();

            assertEquals("5", keys.get("tokens/a").text());
            assertEquals(first.expiresAt(), keys.get("tokens/a").expiresAt());
            assertNull(keys.put("tokens/new", "1").value().expiresAt());
        }
    }
}
