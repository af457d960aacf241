package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.QuorateMap;
import io.quorate.error.UndecodableValueException;
import io.quorate.version.Version;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JacksonCodecTest {

    record Profile(String name, Instant joined) {}

    private static final Profile ZOE = new Profile("Zoë", Instant.parse("2020-02-03T04:05:06Z"));

    static List<Codec<Profile>> codecs() {
        return List.of(
                JacksonCodec.of(Profile.class),
                Jackson3Codec.of(new tools.jackson.databind.ObjectMapper(), Profile.class));
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void shouldStoreReadableJsonWhenAValueIsPut(final Codec<Profile> codec) {
        try (QuorateClient client = QuorateClient.connect("quorate+embedded://")) {
            final QuorateMap<Profile> profiles = client.map("profiles", codec);
            profiles.put("zoe", ZOE);
            client.put(
                    "profiles/newer",
                    "{\n  \"name\": \"Zoë\",\n  \"joined\": \"2020-02-03T04:05:06Z\",\n  \"added\": 1\n}\n");

            assertEquals(
                    "{\"name\":\"Zoë\",\"joined\":\"2020-02-03T04:05:06Z\"}",
                    client.get("profiles/zoe").text());
            assertEquals(Optional.of(ZOE), profiles.get("zoe"));
            assertEquals(Optional.of(ZOE), profiles.get("newer"));
        }
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void shouldNameKeyAndVersionWhenTheValueIsNotThatJson(final Codec<Profile> codec) {
        try (QuorateClient client = QuorateClient.connect("quorate+embedded://")) {
            for (final String text : List.of("", "null", "[1]", "{\"name\": \"secret", "{} {}")) {
                final Version version = client.put("profiles/zoe", text).version();

                final UndecodableValueException error = assertThrows(
                        UndecodableValueException.class,
                        () -> client.map("profiles", codec).get("zoe"),
                        text);

                assertEquals(version, error.version());
                assertEquals("profiles/zoe", error.key());
                assertFalse(error.getMessage().contains("secret"), error.getMessage());
            }
        }
    }

    @Test
    void shouldKeepTheTypeOfElementsWhenTheTypeIsGeneric() {
        final Codec<List<Long>> two = JacksonCodec.of(new ObjectMapper(), new TypeReference<>() {});
        final Codec<List<Long>> three = Jackson3Codec.of(
                new tools.jackson.databind.ObjectMapper(), new tools.jackson.core.type.TypeReference<>() {});

        assertEquals(List.of(1L), two.decode(three.encode(List.of(1L))));
        assertEquals(List.of(1L), three.decode(two.encode(List.of(1L))));
    }

    record Booking(OffsetDateTime made, ZonedDateTime begins, Optional<String> note) {}

    record Mixed(
            Booking booking,
            Map<ZonedDateTime, OffsetTime> byZoned,
            Map<OffsetDateTime, LocalDateTime> byOffset,
            Instant instant,
            Duration duration,
            BigDecimal decimal,
            double number,
            OptionalInt count) {}

    @Test
    void shouldReadBackAnEqualValueWhenItHasTimesAndOptionals() {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final Codec<Mixed> codec = JacksonCodec.of(Mixed.class);
        final List<String> zones = List.of("Z", "UTC", "+02:00", "Europe/Berlin", "Asia/Kathmandu", "America/St_Johns");
        for (int i = 0; i < 200; i++) {
            // Berlin has the hour of these two twice.
            final Instant instant = i < 12
                    ? Instant.parse("2026-10-25T00:30:00Z").plusSeconds(i / 6 * 3_600L)
                    : Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
            final ZonedDateTime zoned = instant.atZone(ZoneId.of(zones.get(i % zones.size())));
            final OffsetDateTime offset = zoned.toOffsetDateTime();
            final Mixed written = new Mixed(
                    new Booking(offset, zoned, random.nextBoolean() ? Optional.empty() : Optional.of("")),
                    Map.of(zoned, offset.toOffsetTime()),
                    Map.of(offset, offset.toLocalDateTime()),
                    instant,
                    Duration.ofNanos(random.nextLong() >> random.nextInt(64)),
                    BigDecimal.valueOf(random.nextLong(), random.nextInt(-5, 30)),
                    Double.longBitsToDouble(random.nextLong()),
                    random.nextBoolean() ? OptionalInt.empty() : OptionalInt.of(i));

            assertEquals(written, codec.decode(codec.encode(written)), "seed " + seed);
        }
    }

    record Patterned(
            @JsonFormat(pattern = "yyyy-MM-dd HH:mm:ssZ") ZonedDateTime at) {}

    @Test
    void shouldReadBackATimeWhenItsPropertyHasAPattern() {
        final Codec<Patterned> codec = JacksonCodec.of(Patterned.class);
        final Patterned written = new Patterned(ZonedDateTime.parse("2026-07-01T00:30+02:00"));

        assertEquals(written, codec.decode(codec.encode(written)));
    }

    @Test
    void shouldReadAValueWhenItWasStoredWithoutZoneAndOptional() {
        final OffsetDateTime time = OffsetDateTime.parse("2026-07-01T00:30+02:00");
        final String stored = "{\"made\":\"2026-07-01T00:30:00+02:00\",\"begins\":\"2026-07-01T00:30:00+02:00\"}";

        assertEquals(
                new Booking(time, time.toZonedDateTime(), Optional.empty()),
                JacksonCodec.of(Booking.class).decode(Codec.TEXT.encode(stored)));
    }
}
