package io.quorate.target;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TargetConfigTest {

    private static final TargetOption POOL = new TargetOption("pool", "4", "Connections, 1 to 64.");
    private static final TargetOption CREATE = new TargetOption("create", "false", "Create the table: true or false.");

    private static TargetConfig config(final Map<String, String> options) {
        return config(List.of("a:1", "[::1]:2"), options);
    }

    private static TargetConfig config(final List<String> servers, final Map<String, String> options) {
        return new TargetConfig(
                "demo",
                servers,
                "space",
                options,
                "ann",
                "s3cret",
                null,
                Duration.ofSeconds(2),
                Duration.ofSeconds(5),
                64,
                TargetEvents.NONE,
                null);
    }

    @Test
    void shouldShowNoPasswordWhenPrinted() {
        assertEquals("demo://a:1,[::1]:2/space", config(Map.of()).toString());
    }

    @Test
    void shouldGiveTheDefaultWhenAnOptionIsNotSet() {
        final TargetConfig config = config(Map.of());
        assertEquals("4", config.text(POOL));
        assertEquals(4, config.number(POOL, 1, 64));
        assertFalse(config.flag(CREATE));
    }

    @Test
    void shouldGiveTheValueWhenAnOptionIsSet() {
        final TargetConfig config = config(Map.of("pool", "64", "create", "true"));
        assertEquals(64, config.number(POOL, 1, 64));
        assertTrue(config.flag(CREATE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "65", "many", "", "99999999999"})
    void shouldNameOptionValueAndRangeWhenANumberIsNotValid(final String value) {
        final TargetConfig config = config(Map.of("pool", value));
        final IllegalArgumentException error =
                assertThrows(IllegalArgumentException.class, () -> config.number(POOL, 1, 64));
        assertEquals("pool=" + value + " must be 1 to 64", error.getMessage());
    }

    @Test
    void shouldNameOptionAndValueWhenAFlagIsNeitherOnNorOff() {
        final TargetConfig config = config(Map.of("create", "yes"));
        final IllegalArgumentException error = assertThrows(IllegalArgumentException.class, () -> config.flag(CREATE));
        assertEquals("create=yes must be true or false", error.getMessage());
    }

    @Test
    void shouldNotChangeWhenItsSourceDoes() {
        final List<String> servers = new ArrayList<>(List.of("a:1"));
        final Map<String, String> options = new HashMap<>(Map.of("pool", "8"));
        final TargetConfig config = config(servers, options);
        servers.clear();
        options.clear();
        assertEquals(List.of("a:1"), config.servers());
        assertEquals("8", config.text(POOL));
    }
}
