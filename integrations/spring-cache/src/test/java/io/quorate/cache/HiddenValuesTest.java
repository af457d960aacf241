package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.RedactedException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.cache.Cache;
import org.springframework.context.support.GenericApplicationContext;

class HiddenValuesTest {
    private static final String CARD = "4111-1111";

    private final QuorateClient client = QuorateClient.connect("quorate+embedded://?timeout=60s");

    @AfterEach
    void close() {
        client.close();
    }

    private Cache cacheOf(final Function<String, byte[]> writer, final Function<byte[], String> reader) {
        return QuorateCacheManager.builder(client, new GenericApplicationContext())
                .cacheDefaults(QuorateCacheConfiguration.defaultCacheConfig().serializeValuesWith(writer, reader))
                .build()
                .getCache("cards");
    }

    private static byte[] bytesOf(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String textOf(final byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static String traceOf(final Throwable error) {
        final StringWriter trace = new StringWriter();
        error.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }

    @Test
    void shouldShowNoValueWhenTheSerializerQuotesItInItsError() {
        final Cache cache = cacheOf(card -> bytesOf("" + Long.parseLong(card)), HiddenValuesTest::textOf);
        for (final Executable call : List.<Executable>of(
                () -> cache.put("k", CARD), () -> cache.putIfAbsent("k", CARD), () -> cache.get("k", () -> CARD))) {
            final IllegalArgumentException error = assertThrows(IllegalArgumentException.class, call);

            assertFalse(traceOf(error).contains(CARD), traceOf(error));
            assertTrue(error.getMessage().contains("NumberFormatException"), error.getMessage());
            assertTrue(assertInstanceOf(RedactedException.class, error.getCause())
                    .original()
                    .getMessage()
                    .contains(CARD));
        }
    }

    @Test
    void shouldLogNoValueWhenAnEntryCannotBeRead() {
        final Cache cache = cacheOf(HiddenValuesTest::bytesOf, bytes -> "" + Long.parseLong(textOf(bytes)));
        cache.put("k", CARD);

        final String log = Warnings.of(() -> assertNull(cache.get("k")));

        assertTrue(log.contains("NumberFormatException") && !log.contains(CARD), log);
    }

    @Test
    void shouldShowNoValueWhenItHasAnotherTypeThanTheCallerWants() {
        final Cache cache = cacheOf(HiddenValuesTest::bytesOf, HiddenValuesTest::textOf);
        cache.put("k", CARD);

        assertEquals(
                "the cache cards holds a java.lang.String under this key, which is no java.lang.Long",
                assertThrows(IllegalStateException.class, () -> cache.get("k", Long.class))
                        .getMessage());
    }
}
