package io.quorate.transactions.internal;

import io.quorate.validation.internal.KeyText;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A transactional key.
 *
 * @param bytes its own name, with the prefix of its map; they never change
 */
@SuppressWarnings("ArrayRecordComponent") // compared by content below
public record Key(byte[] bytes) implements Comparable<Key> {
    @Override
    public int compareTo(final Key other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof Key that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "key \"" + KeyText.of(bytes) + '"';
    }
}
