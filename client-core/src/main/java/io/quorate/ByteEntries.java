package io.quorate;

import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.Values;
import io.quorate.error.BatchFailedException;
import io.quorate.error.QuorateException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * A batch of arrays, with one result for each place in the list.
 *
 * @param <T> the result of one key
 */
class ByteEntries<T> implements BatchEntries<T, List<KeyResult<T>>> {

    private final List<byte[]> keys;
    private final List<byte[]> values;
    private final List<KeyResult<T>> results;

    /** For gets and deletes. */
    ByteEntries(final List<byte[]> keys) {
        this(keys, Collections.nCopies(keys.size(), Values.EMPTY));
    }

    @SuppressWarnings("unchecked") // Java has no generic arrays
    ByteEntries(final List<byte[]> keys, final List<byte[]> values) {
        if (keys.size() != values.size()) {
            throw new IllegalArgumentException("keys=" + keys.size() + " and values=" + values.size()
                    + " must have the same size: pass one value per key, in the same order");
        }
        this.keys = keys;
        this.values = values;
        this.results = Arrays.asList((KeyResult<T>[]) new KeyResult<?>[keys.size()]);
    }

    static <T> ByteEntries<T> copyOf(final List<byte[]> keys) {
        return new ByteEntries<>(copied(keys));
    }

    static <T> ByteEntries<T> copyOf(final List<byte[]> keys, final List<byte[]> values) {
        return new ByteEntries<>(copied(keys), copied(values));
    }

    /** Copies the list, but not its arrays. */
    static List<byte[]> checked(final List<byte[]> arrays) {
        final List<byte[]> own = new ArrayList<>(arrays);
        final int missing = own.indexOf(null);
        if (missing >= 0) {
            throw new NullPointerException(
                    "the key or value at index " + missing + " is null, so nothing was sent: leave that key out");
        }
        return own;
    }

    /** One value for many keys is copied once. */
    static List<byte[]> copied(final List<byte[]> arrays) {
        final List<byte[]> own = checked(arrays);
        final IdentityHashMap<byte[], byte[]> copies = new IdentityHashMap<>(own.size());
        own.replaceAll(array -> copies.computeIfAbsent(array, byte[]::clone));
        return own;
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public long length(final int index) {
        return (long) key(index).length + value(index).length;
    }

    @Override
    public byte[] key(final int index) {
        return keys.get(index);
    }

    @Override
    public byte[] value(final int index) {
        return values.get(index);
    }

    @Override
    public void succeeded(final int index, final T result) {
        results.set(index, new KeyResult<>(result, null));
    }

    @Override
    public void failed(final int index, final QuorateException error) {
        results.set(index, new KeyResult<>(null, error));
    }

    @Override
    public List<KeyResult<T>> result() {
        return Collections.unmodifiableList(results);
    }

    @Override
    public void checkWrites() {
        for (int i = 0; i < results.size(); i++) {
            if (!results.get(i).isOk()) {
                throw failureOfWrites();
            }
        }
    }

    BatchFailedException failureOfWrites() {
        return BatchFailures.ofWrites(
                "keys",
                keys.stream()
                        .map(key -> new String(key, StandardCharsets.UTF_8))
                        .toList(),
                results);
    }
}
