package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.QuorateMap;
import io.quorate.error.UndecodableValueException;
import io.quorate.version.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
}
