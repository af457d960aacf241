package io.quorate.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.datatype.jsr310.ser.ZonedDateTimeSerializer;
import io.quorate.Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.Optional;

/**
 * Codecs for JSON in UTF-8, by Jackson 2: {@code client.map("users", JacksonCodec.of(User.class))}.
 *
 * <p><b>Threads.</b> The codecs are thread-safe. <b>Errors.</b> Text behind the value is an error, and so is JSON's {@code null}.
 */
public final class JacksonCodec {

    private static final ObjectMapper DEFAULT = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .addModule(new Jdk8Module())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .addModule(zoneIds())
            .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            // While an application is upgraded, its old version reads what the new one has written.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** A program may create its codec for every call. */
    private static final ClassValue<Optional<KotlinSupport.Choice>> KOTLIN_CHOICES = new ClassValue<>() {
        @Override
        protected Optional<KotlinSupport.Choice> computeValue(final Class<?> type) {
            return KotlinSupport.chooseFor(type, DEFAULT);
        }
    };

    private JacksonCodec() {}

    /** Not by {@code WRITE_DATES_WITH_ZONE_ID}: that ignores a property's own pattern, which the reader then expects. */
    private static SimpleModule zoneIds() {
        return new SimpleModule("quorate-zone-ids")
                .addSerializer(ZonedDateTime.class, new ZonedDateTimeSerializer(DateTimeFormatter.ISO_ZONED_DATE_TIME))
                .addKeySerializer(ZonedDateTime.class, new JsonSerializer<>() {
                    @Override
                    public void serialize(
                            final ZonedDateTime key, final JsonGenerator out, final SerializerProvider provider)
                            throws IOException {
                        out.writeFieldName(DateTimeFormatter.ISO_ZONED_DATE_TIME.format(key));
                    }
                });
    }

    /**
     * Creates a codec that writes times in ISO 8601 with their offsets and zones, and an empty {@code Optional} as null. It skips properties that
     * it does not know, so an {@code update} with an older class drops the fields of a newer one.
     *
     * <p>For Kotlin classes that need it, it uses Jackson's Kotlin module, if that is on the class path. Properties keep the names that their getters give
     * them, so {@code isLocked} is stored as {@code locked}. If the module refuses a
     * stored value, for example because a non-null property is null, the codec tries to read it without the module, and logs one warning for the class.
     *
     * @param <V> the values
     * @param type their class
     * @return the codec
     * @throws IllegalArgumentException if a Kotlin class could be written but not read back, and Jackson's Kotlin module is missing
     */
    public static <V> Codec<V> of(final Class<V> type) {
        final Optional<KotlinSupport.Choice> choice = KOTLIN_CHOICES.get(type);
        final Codec<V> first = of(choice.map(KotlinSupport.Choice::mapper).orElse(DEFAULT), type);
        return choice.map(KotlinSupport.Choice::secondReader)
                .map(second -> second.behind(first, type))
                .orElse(first);
    }

    /**
     * Creates the same codec as {@link #of(Class)}.
     *
     * @param <V> the values
     * @param type their class
     * @return the codec
     * @throws IllegalArgumentException if a Kotlin class could be written but not read back, and Jackson's Kotlin module is missing
     */
    public static <V> Codec<V> checked(final Class<V> type) {
        return of(type);
    }

    /**
     * Creates a codec with your own mapper.
     *
     * @param <V> the values
     * @param mapper fully configured
     * @param type their class
     * @return the codec
     */
    public static <V> Codec<V> of(final ObjectMapper mapper, final Class<V> type) {
        return codec(mapper.readerFor(type), mapper.writerFor(type));
    }

    /**
     * Creates a codec for a generic type, such as a list.
     *
     * @param <V> the values
     * @param mapper fully configured
     * @param type their type
     * @return the codec
     */
    public static <V> Codec<V> of(final ObjectMapper mapper, final TypeReference<V> type) {
        return codec(mapper.readerFor(type), mapper.writerFor(type));
    }

    private static <V> Codec<V> codec(final ObjectReader lenient, final ObjectWriter writer) {
        final ObjectReader reader = lenient.with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        return new Codec<>() {
            @Override
            public byte[] encode(final V value) {
                Objects.requireNonNull(value, "value");
                try {
                    return writer.writeValueAsBytes(value);
                } catch (final IOException e) {
                    throw new IllegalArgumentException(
                            "a " + value.getClass().getName() + " cannot be written as JSON", e);
                }
            }

            @Override
            public V decode(final byte[] bytes) {
                try {
                    return reader.readValue(bytes);
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }
}
