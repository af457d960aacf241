package io.quorate.jackson;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.quorate.Codec;

/**
 * Codecs for JSON in UTF-8, by Jackson 2: {@code client.map("users", JacksonCodec.of(User.class))}.
 *
 * <p>They store only what they can read back. Each value is read again before it is sent, and a {@link io.quorate.error.ValidationException} names a property
 * that would not come back. An {@code update} leaves what it does not change as it is stored, and fails if it could lose or misplace what the class does not know.
 *
 * <p><b>Threads.</b> The codecs are thread-safe. <b>Errors.</b> Text behind the value is an error, and so is JSON's {@code null}. No message quotes a value.
 */
public final class JacksonCodec {

    private static final ObjectMapper DEFAULT = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .addModule(new Jdk8Module())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .addModule(WholeTimes.module())
            // While an application is upgraded, its old version reads what the new one has written.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static final KotlinSupport KOTLIN = new KotlinSupport(DEFAULT);

    /** A program may create its codec for every call. */
    private static final ClassValue<Codec<?>> CODECS = new ClassValue<>() {
        @Override
        protected Codec<?> computeValue(final Class<?> type) {
            return of(KOTLIN.mapperFor(type), type);
        }
    };

    private JacksonCodec() {}

    /**
     * Creates a codec that writes times in ISO 8601 with their offsets and zones, and an empty {@code Optional} as null. It skips properties that it does not
     * know. It uses Jackson's Kotlin module if that is on the class path, and names properties after their getters, so {@code isLocked} is stored as
     * {@code locked}.
     *
     * @param <V> the values
     * @param type their class
     * @return the codec
     * @throws IllegalArgumentException for a Kotlin class, if Jackson's Kotlin module is missing
     */
    @SuppressWarnings("unchecked") // each class has its own codec
    public static <V> Codec<V> of(final Class<V> type) {
        return (Codec<V>) CODECS.get(type);
    }

    /**
     * Creates a codec with your own mapper. Whatever its settings, a time is read with the offset that is stored.
     *
     * @param <V> the values
     * @param mapper fully configured
     * @param type their class
     * @return the codec
     * @throws IllegalArgumentException if the mapper writes another format than JSON
     */
    public static <V> Codec<V> of(final ObjectMapper mapper, final Class<V> type) {
        return new JsonCodec<>(new Jackson2Mapping<>(mapper, mapper.constructType(type)));
    }

    /**
     * As {@link #of(ObjectMapper, Class)}, for a generic type, such as a list.
     *
     * @param <V> the values
     * @param mapper fully configured
     * @param type their type
     * @return the codec
     */
    public static <V> Codec<V> of(final ObjectMapper mapper, final TypeReference<V> type) {
        return new JsonCodec<>(new Jackson2Mapping<>(mapper, mapper.constructType(type.getType())));
    }

    /**
     * Creates the same codec as {@link #of(Class)}.
     *
     * @param <V> the values
     * @param type their class
     * @return the codec
     */
    public static <V> Codec<V> checked(final Class<V> type) {
        return of(type);
    }
}
