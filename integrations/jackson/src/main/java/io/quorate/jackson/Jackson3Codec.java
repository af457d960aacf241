package io.quorate.jackson;

import io.quorate.Codec;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectMapper;

/**
 * As {@link JacksonCodec}, for the mapper of an application on Jackson 3, such as one on Spring Boot 4.
 *
 * <p><b>Threads.</b> The codecs are thread-safe.
 */
public final class Jackson3Codec {

    private Jackson3Codec() {}

    /**
     * Creates a codec.
     *
     * @param <V> the values
     * @param mapper the application's
     * @param type their class
     * @return the codec
     */
    public static <V> Codec<V> of(final ObjectMapper mapper, final Class<V> type) {
        return new JsonCodec<>(new Jackson3Mapping<>(mapper, mapper.constructType(type)));
    }

    /**
     * Creates a codec for a generic type, such as a list.
     *
     * @param <V> the values
     * @param mapper the application's
     * @param type their type
     * @return the codec
     */
    public static <V> Codec<V> of(final ObjectMapper mapper, final TypeReference<V> type) {
        return new JsonCodec<>(new Jackson3Mapping<>(mapper, mapper.constructType(type)));
    }
}
