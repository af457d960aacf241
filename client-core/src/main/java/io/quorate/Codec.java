package io.quorate;

import io.quorate.call.internal.Values;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;

/**
 * Turns values into bytes and back, for a {@link QuorateMap}. The artifact {@code quorate-jackson} has codecs for JSON.
 *
 * <p><b>Threads.</b> Implementations must be thread-safe. In {@link AtomicMap#update} they may run on a thread of the client, so they must not block.
 *
 * @param <V> the values
 */
public interface Codec<V> {

    /** Text in UTF-8. Malformed bytes are an error, not replaced. */
    Codec<String> TEXT = of(text -> Values.encode("value", text), Codec::text);

    /** Bytes as they are. */
    Codec<byte[]> BYTES = of(bytes -> bytes, bytes -> bytes);

    /** Whole numbers as decimal text, which {@link AtomicKeys#increment} uses too. */
    Codec<Long> LONG = of(number -> TEXT.encode(number.toString()), bytes -> Long.valueOf(text(bytes)));

    /** Floating-point numbers as decimal text that reads back exactly. */
    Codec<Double> DOUBLE = of(number -> TEXT.encode(number.toString()), bytes -> Double.valueOf(text(bytes)));

    /**
     * Encodes a value.
     *
     * @param value never null
     * @return its bytes
     */
    byte[] encode(V value);

    /**
     * Encodes the value that an {@link AtomicMap#update} has made of a stored one. Override this if {@link #decode} skips parts of a value that the update
     * must keep, as the codecs for JSON do. An exception ends the update, and nothing is changed.
     *
     * @param stored what the update has read
     * @param value what its function has returned; never null
     * @return the bytes to store; by default those of {@link #encode}
     */
    default byte[] encodeUpdate(final byte[] stored, final V value) {
        return encode(value);
    }

    /**
     * Decodes a value. Throw any unchecked exception if that is impossible: the map reports it with key and version.
     *
     * @param bytes what is stored; the codec may keep the array
     * @return the value, never null
     */
    V decode(byte[] bytes);

    /**
     * Creates a codec from two functions.
     *
     * @param <V> the values
     * @param encoder as {@link #encode}
     * @param decoder as {@link #decode}
     * @return the codec
     */
    static <V> Codec<V> of(final Function<V, byte[]> encoder, final Function<byte[], V> decoder) {
        Objects.requireNonNull(encoder, "encoder");
        Objects.requireNonNull(decoder, "decoder");
        return new Codec<>() {
            @Override
            public byte[] encode(final V value) {
                return encoder.apply(Objects.requireNonNull(value, "value"));
            }

            @Override
            public V decode(final byte[] bytes) {
                return decoder.apply(Objects.requireNonNull(bytes, "bytes"));
            }
        };
    }

    private static String text(final byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (final CharacterCodingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
