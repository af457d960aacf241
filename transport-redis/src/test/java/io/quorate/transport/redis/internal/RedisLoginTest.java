package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where servers are, and with which password. */
class RedisLoginTest {
    @TempDir
    private Path folder;

    @Test
    void shouldHandThePasswordFileToEachDialWhenOtherOptionsChange() throws Exception {
        final Path file = Files.writeString(folder.resolve("password"), "first\n");
        final RedisTransportOptions options = RedisTransportOptions.DEFAULT
                .withPasswordFile("app", file)
                .withTls(null)
                .withKeyPrefix("p:")
                .withLimits(1, 1);
        try (RedisRuntime runtime = new RedisRuntime(options)) {
            Files.writeString(file, "second\n");

            assertEquals("second", runtime.server("a:1").withCurrentPassword().password());
        }
        assertNull(options.withLogin("app", "fixed").passwordFile());
    }

    @Test
    void shouldFailAtOnceWhenThePasswordFileIsMissing() {
        final Path file = folder.resolve("none");
        final RedisTransportOptions options = RedisTransportOptions.DEFAULT.withPasswordFile(null, file);

        final String message = assertThrows(IllegalArgumentException.class, () -> RedisTransport.create(options))
                .getMessage();

        assertTrue(message.contains(file.toString()), message);
    }

    /** The refusal of a duplicate shows the port, and nothing is dialled. */
    @Test
    void shouldTakeTheUsualPortWhenASeedHasNone() {
        try (RedisTransport transport = RedisTransport.create(RedisTransportOptions.DEFAULT)) {
            for (final String seeds : new String[] {"a.invalid,a.invalid:6379", "[::1]:6379,[::1]"}) {
                final QuorateClientBuilder builder =
                        QuorateClient.builder().target(seeds).transport(transport);

                final String message = assertThrows(IllegalArgumentException.class, builder::connect)
                        .getMessage();

                assertTrue(message.contains(":6379\" twice"), message);
            }
        }
    }
}
