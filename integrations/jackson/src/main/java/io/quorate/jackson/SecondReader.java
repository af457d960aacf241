package io.quorate.jackson;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.Codec;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Reads the stored values of one class that Jackson's Kotlin module refuses, since stored data must stay readable. Like a mapper without the module, it calls
 * the constructor without arguments, and then sets the fields.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SecondReader {

    /** Each skips more properties than the one before it, which fails if one of those has a form that its field cannot take. */
    private final List<ObjectMapper> mappers;

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    SecondReader(final ObjectMapper plain) {
        final AnnotationIntrospector usual = plain.getDeserializationConfig().getAnnotationIntrospector();
        final ObjectMapper withHiddenFields = plain.copy()
                .setAnnotationIntrospector(new KotlinNames(AnnotationIntrospector.pair(usual, new KotlinFields())));
        final ObjectMapper withKotlinNames = plain.copy().setAnnotationIntrospector(new KotlinNames(usual));
        this.mappers = List.of(withHiddenFields, withKotlinNames, plain);
    }

    /** A codec that writes as {@code first} does, and turns to this reader if {@code first} cannot read a value. */
    <V> Codec<V> behind(final Codec<V> first, final Class<V> type) {
        return new Codec<>() {
            @Override
            public byte[] encode(final V value) {
                return first.encode(value);
            }

            @Override
            public V decode(final byte[] bytes) {
                try {
                    return first.decode(bytes);
                } catch (final UncheckedIOException refusal) {
                    return read(bytes, type, refusal);
                }
            }
        };
    }

    private <V> V read(final byte[] bytes, final Class<V> type, final UncheckedIOException refusal) {
        for (final ObjectMapper mapper : mappers) {
            try {
                final V value = JacksonCodec.of(mapper, type).decode(bytes);
                warnOnce(type, refusal);
                return value;
            } catch (final UncheckedIOException e) {
                refusal.addSuppressed(e);
            }
        }
        throw refusal;
    }

    private void warnOnce(final Class<?> type, final UncheckedIOException refusal) {
        if (!hasWarned.getAndSet(true)) {
            LoggerFactory.getLogger(JacksonCodec.class)
                    .warn(
                            "Jackson's Kotlin module refused a stored value of {}, so it was read without calling its constructor with the stored"
                                    + " properties. Some properties may therefore have their defaults. Make the class accept its stored values ({})",
                            type.getName(),
                            refusal.getMessage());
        }
    }
}
