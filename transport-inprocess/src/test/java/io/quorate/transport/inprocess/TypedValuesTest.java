package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicMap;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.QuorateMap;
import io.quorate.error.UndecodableValueException;
import io.quorate.error.ValidationException;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class TypedValuesTest {

    private final QuorateClient client = QuorateClient.connect("quorate+embedded://?timeout=30s");

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void shouldKeepValuesUnderThePrefixWhenAMapStoresThem() {
        final QuorateMap<String> plain = client.map("users", Codec.TEXT);
        final QuorateMap<String> atomic = client.atomic().map("users", Codec.TEXT);
        plain.put("zoë", "Zoë");
        assertEquals(Optional.empty(), atomic.get("zoë"));
        atomic.put("zoë", "");

        assertEquals("Zoë", client.get("users/zoë").text());
        assertEquals("", client.atomic().get("users/zoë").text());
        assertEquals(Optional.of("Zoë"), plain.get("zoë"));
        assertEquals(Optional.of(""), atomic.get("zoë"));
        for (final QuorateMap<String> map : List.of(plain, atomic)) {
            map.delete("zoë");
            assertEquals(Optional.empty(), map.get("zoë"));
            assertThrows(NullPointerException.class, () -> map.put("zoë", null));
            assertThrows(ValidationException.class, () -> map.put("zoë", "\uD800"));
        }
        assertThrows(IllegalArgumentException.class, () -> client.map("users/admins", Codec.TEXT));
    }

    @Test
    void shouldShareCountersAndTheTtlWhenAMapIsAtomic() {
        final AtomicMap<Long> visits =
                client.atomic().withTtl(Duration.ofHours(1)).map("visits", Codec.LONG);

        assertTrue(visits.putIfAbsent("home", 40L));
        assertFalse(visits.putIfAbsent("home", 0L));
        client.atomic().increment("visits/home", 1);
        assertEquals(Optional.of(42L), visits.update("home", count -> count + 1));
        assertNotNull(client.atomic().get("visits/home").expiresAt());
        assertEquals(Optional.empty(), visits.update("home", count -> null));
        assertEquals(Optional.of(1L), visits.update("home", count -> count == null ? 1L : count));
    }

    @Test
    void shouldNameKeyAndVersionAndChangeNothingWhenAValueCannotBeDecoded() {
        final Version version =
                client.atomic().put("visits/home", "hunter2").value().version();
        final AtomicMap<Long> visits = client.atomic().map("visits", Codec.LONG);

        for (final Executable call :
                List.<Executable>of(() -> visits.get("home"), () -> visits.update("home", n -> 1L))) {
            final UndecodableValueException error = assertThrows(UndecodableValueException.class, call);
            assertEquals(
                    "the value of key \"visits/home\", version " + version
                            + ", 7 bytes, cannot be decoded: use the codec"
                            + " that wrote it, or put or delete the key",
                    error.getMessage());
            assertInstanceOf(NumberFormatException.class, error.original());
            assertEquals(NumberFormatException.class.getName(), error.getCause().getMessage());
        }
        assertEquals("hunter2", client.atomic().get("visits/home").text());
        visits.put("home", 1L);
        assertEquals(Optional.of(1L), visits.get("home"));
    }

    @Test
    void shouldReadBackExactlyOrRefuseWhenACodecIsBuiltIn() {
        for (final double number : new double[] {0.1, -0.0, Double.MIN_VALUE, Double.NaN, Double.NEGATIVE_INFINITY}) {
            assertEquals(number, Codec.DOUBLE.decode(Codec.DOUBLE.encode(number)));
        }
        assertEquals(Long.MIN_VALUE, Codec.LONG.decode(Codec.LONG.encode(Long.MIN_VALUE)));
        client.map("m", Codec.BYTES).put("k", new byte[] {(byte) 0xFF});
        assertArrayEquals(
                new byte[] {(byte) 0xFF}, client.map("m", Codec.BYTES).get("k").orElseThrow());
        assertThrows(UndecodableValueException.class, () -> client.map("m", Codec.TEXT)
                .get("k"));
    }
}
