package io.quorate;

import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.ResultReader;
import io.quorate.call.internal.Values;
import io.quorate.engine.OperationView;
import io.quorate.error.QuorateException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * A batch of arrays, with one result for each place in the list.
 *
 * @param <T> the result of one key
 */
final class ByteEntries<T> implements BatchEntries<List<KeyResult<T>>> {

    private final List<byte[]> keys;
    private final List<byte[]> values;
    private final List<KeyResult<T>> results;
    private final ResultReader<T> reader;

    /** For gets and deletes. */
    ByteEntries(final List<byte[]> keys, final ResultReader<T> reader) {
        this(keys, Collections.nCopies(keys.size(), Values.EMPTY), reader);
    }

    @SuppressWarnings("unchecked") // Java has no generic arrays
    ByteEntries(final List<byte[]> keys, final List<byte[]> values, final ResultReader<T> reader) {
        if (keys.size() != values.size()) {
            throw new IllegalArgumentException("keys=" + keys.size() + " and values=" + values.size()
                    + " must have the same size: pass one value per key, in the same order");
        }
        this.keys = keys;
        this.values = values;
        this.results = Arrays.asList((KeyResult<T>[]) new KeyResult<?>[keys.size()]);
        this.reader = reader;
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
    public void succeeded(final int index, final OperationView view) {
        results.set(index, new KeyResult<>(reader.read(view), null));
    }

    @Override
    public void failed(final int index, final QuorateException error) {
        results.set(index, new KeyResult<>(null, error));
    }

    @Override
    public List<KeyResult<T>> result() {
        return Collections.unmodifiableList(results);
    }
}
