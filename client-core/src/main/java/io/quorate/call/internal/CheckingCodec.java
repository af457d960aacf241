package io.quorate.call.internal;

import org.jspecify.annotations.Nullable;

/**
 * A codec that decodes what it has encoded anyway, and so saves an update from doing that again.
 *
 * @param <V> the values
 */
public interface CheckingCodec<V> {

    /**
     * Bytes to store, and what they decode to.
     *
     * @param <V> the values
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Encoded<V>(byte[] bytes, V decoded) {}

    /** As {@code Codec.encodeUpdate}, or as {@code Codec.encode} if nothing is stored. The result may share the array {@code stored}. */
    Encoded<V> encodeChecked(byte @Nullable [] stored, V value);
}
