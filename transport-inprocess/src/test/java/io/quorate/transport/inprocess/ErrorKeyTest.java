package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** A logged exception gives no session away. */
@Timeout(120)
final class ErrorKeyTest {
    private static final String ID = "5f0c1d2e-aaaa-4bbb-8ccc-0123456789ab";
    private static final String KEY = "session/" + ID;

    @Test
    void shouldHaveTheWholeKeyOnlyInItsAccessorWhenACallFails() {
        final EmbeddedCluster cluster = EmbeddedCluster.start(3);
        try (QuorateClient client =
                cluster.clientBuilder().requestTimeout(Duration.ofMillis(200)).connect()) {
            cluster.close();
            for (final Executable call : List.<Executable>of(
                    () -> client.get(KEY),
                    () -> client.put(KEY, "user"),
                    () -> client.putBytes(KEY, new byte[2 << 20]),
                    () -> client.getAll(List.of(KEY)).get(KEY).orElseThrow(),
                    () -> client.atomic().get(KEY),
                    () -> client.atomic().set(KEY, "user"),
                    () -> client.atomic().update(KEY, user -> user))) {
                final QuorateException error = assertThrows(QuorateException.class, call);
                final StringWriter log = new StringWriter();
                error.printStackTrace(new PrintWriter(log));

                assertFalse(log.toString().contains(ID.substring(0, 9)), log::toString);
                assertEquals(KEY, error.key(), log::toString);
            }
        } finally {
            cluster.close();
        }
    }
}
