package io.quorate.jackson;

import java.io.IOException;
import java.lang.reflect.Member;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a codec needs of a mapper, be it of Jackson 2 or 3.
 *
 * @param <V> the values
 */
interface Mapping<V> {

    /** The name under which {@link #gettersOf} lists a {@code @JsonAnyGetter}. */
    String ANY = "";

    /** One step of the path to an error: the object or class that Jackson was in, and the property or key there. */
    record Step(@Nullable Object from, @Nullable String name) {}

    /**
     * A value as it is written.
     *
     * @param owners for the JSON pointer of each object, what that was written from
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Layout(byte[] json, Map<String, Object> owners, boolean hasObjectIds) {}

    /**
     * The names that a class reads.
     *
     * @param aliases for each property that it reads, the further names
     * @param ignored those in its {@code @JsonIgnoreProperties}
     */
    record ReadNames(Map<String, List<String>> aliases, Set<String> ignored) {}

    byte[] write(V value) throws IOException;

    Layout layoutOf(V value) throws IOException;

    ReadNames namesReadBy(Class<?> type);

    V read(byte[] json) throws IOException;

    /** The methods and fields whose values are written, by their names in JSON. Null if the class has a serializer of its own. */
    @Nullable
    Map<String, Member> gettersOf(Class<?> type) throws IOException;

    List<Step> pathOf(Exception error);

    boolean hasKotlinModule();

    static void requireJson(final String format) {
        if (!"JSON".equals(format)) {
            throw new IllegalArgumentException(
                    "the mapper writes " + format + ", but these codecs check JSON: pass its methods to Codec.of");
        }
    }
}
