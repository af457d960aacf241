package io.quorate.cache;

import io.quorate.error.RedactedException;
import io.quorate.serializer.internal.SerializerErrors;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.NullValue;

/** Turns the values of one cache into what is stored, and back. A cached null is {@link NullValue}. */
final class CacheValues {
    private static final byte[] NULL = {};

    private final String name;
    private final QuorateCacheConfiguration configuration;
    private final ValueFormat format;
    private final RareWarning unreadable = new RareWarning();

    CacheValues(final String name, final QuorateCacheConfiguration configuration, final ValueFormat format) {
        this.name = name;
        this.configuration = configuration;
        this.format = format;
    }

    boolean cachesNull() {
        return configuration.getAllowCacheNullValues();
    }

    Entries.Content encode(final Object key, final @Nullable Object value) {
        if (value == null && !cachesNull()) {
            throw new IllegalArgumentException("the cache " + name
                    + " does not allow null values: allow them, or add unless = \"#result == null\"");
        }
        return new Entries.Content(
                value == null || value instanceof NullValue ? NULL : bytesOf(value), configuration.ttlOf(key, value));
    }

    private byte[] bytesOf(final Object value) {
        try {
            return format.write(value);
        } catch (final IOException | RuntimeException | StackOverflowError e) {
            throw new IllegalArgumentException(
                    "the cache " + name + " cannot store a " + value.getClass().getName() + " ("
                            + SerializerErrors.describe(e)
                            + "): make it Serializable, or declare a serializer for it as the bean "
                            + QuorateCacheManager.SERIALIZER_BEAN,
                    RedactedException.of(e));
        }
    }

    /** Returns null for a miss. */
    @Nullable
    Object decode(final byte @Nullable [] bytes) {
        if (bytes == null || bytes.length == 0) {
            return bytes != null && cachesNull() ? NullValue.INSTANCE : null;
        }
        try {
            return format.serializer().read(bytes, null);
        } catch (final IOException | ClassNotFoundException | RuntimeException | LinkageError | StackOverflowError e) {
            unreadable.log(
                    "an entry of the cache " + name + " cannot be read, and counts as a miss",
                    SerializerErrors.describe(e));
            return null;
        }
    }
}
