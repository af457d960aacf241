package io.quorate.call.internal;

import io.quorate.call.internal.CheckingCodec.Encoded;
import io.quorate.version.Version;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a map turns its keys and values into bytes, for the maps of Quorate's other modules.
 *
 * @param <V> the values
 */
public interface MapCoding<V> {
    /** The whole key, with the map's prefix. */
    byte[] key(String key);

    /** The reverse; null for bytes that are no text, which no call of a map can have written, or can name. */
    @Nullable
    String textOf(byte[] wholeKey);

    /** Encodes a value that replaces the stored one, if there is any, and checks that it decodes. */
    Encoded<V> encodeUpdate(String key, byte @Nullable [] stored, V value);

    /** The value of a key that has these bytes; empty if it has none. The codec may keep the array. */
    Optional<V> decode(String key, byte @Nullable [] bytes, @Nullable Version version);
}
