package io.quorate.jackson;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorate.Codec;

/** The ways to get a codec. */
enum Mappers {
    DEFAULT,
    /** Set up as Spring Boot does. */
    OWN,
    JACKSON_3;

    private static final JsonMapper TWO = JsonMapper.builder()
            .findAndAddModules()
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();
    private static final tools.jackson.databind.ObjectMapper THREE = new tools.jackson.databind.ObjectMapper();

    <V> Codec<V> of(final Class<V> type) {
        return switch (this) {
            case DEFAULT -> JacksonCodec.of(type);
            case OWN -> JacksonCodec.of(TWO, type);
            case JACKSON_3 -> Jackson3Codec.of(THREE, type);
        };
    }
}
