package io.quorate;

import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.Values;
import io.quorate.error.QuorateException;
import io.quorate.validation.internal.KeyText;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A batch with text keys: each key once, in the order given. The caller builds the map that it will get back, in which
 * each result replaces its value. Text is encoded only when its turn comes.
 *
 * @param <T> the result of one key
 */
final class TextEntries<T> implements BatchEntries<T, Map<String, KeyResult<T>>> {

    private static final String NULL_KEY = "a key of the batch is null, so nothing was sent: leave it out";
    private static final double LOAD_FACTOR = 0.75;

    private final Map<String, Object> map;
    private final Map.Entry<String, Object>[] entries;

    @SuppressWarnings("unchecked") // Java has no generic arrays
    private TextEntries(final Map<String, Object> map) {
        this.map = map;
        this.entries = (Map.Entry<String, Object>[]) new Map.Entry<?, ?>[map.size()];

        int index = 0;
        for (final Map.Entry<String, Object> entry : map.entrySet()) {
            entries[index++] = entry;
        }
    }

    static <T> TextEntries<T> of(final Collection<String> keys) {
        final Map<String, Object> map = newMap(keys.size());
        for (final String key : keys) {
            map.put(Objects.requireNonNull(key, NULL_KEY), "");
        }
        return new TextEntries<>(map);
    }

    static <T> TextEntries<T> of(final Map<String, String> values) {
        final Map<String, Object> map = newMap(values.size());
        for (final Map.Entry<String, String> entry : values.entrySet()) {
            final String key = Objects.requireNonNull(entry.getKey(), NULL_KEY);
            final String value = entry.getValue();
            if (value == null) {
                throw new NullPointerException("the value of key \"" + KeyText.of(key.getBytes(StandardCharsets.UTF_8))
                        + "\" is null, so nothing was written: leave the key out, or call delete for it");
            }
            map.putIfAbsent(key, value);
        }
        return new TextEntries<>(map);
    }

    private static Map<String, Object> newMap(final int size) {
        return new LinkedHashMap<>((int) Math.ceil(size / LOAD_FACTOR));
    }

    @Override
    public int size() {
        return entries.length;
    }

    @Override
    public long length(final int index) {
        return (long) entries[index].getKey().length() + text(index).length();
    }

    @Override
    public byte[] key(final int index) {
        return Values.encode("key", entries[index].getKey());
    }

    @Override
    public byte[] value(final int index) {
        return text(index).isEmpty() ? Values.EMPTY : Values.encode("value", text(index));
    }

    private String text(final int index) {
        return (String) entries[index].getValue();
    }

    @Override
    public void succeeded(final int index, final T result) {
        entries[index].setValue(new KeyResult<>(result, null));
    }

    @Override
    public void failed(final int index, final QuorateException error) {
        entries[index].setValue(new KeyResult<T>(null, error));
    }

    @Override
    @SuppressWarnings("unchecked") // every value has been replaced
    public Map<String, KeyResult<T>> result() {
        return (Map<String, KeyResult<T>>) (Map<String, ?>) Collections.unmodifiableMap(map);
    }

    @Override
    public void checkWrites() {
        for (final Map.Entry<String, Object> entry : entries) {
            if (!((KeyResult<?>) entry.getValue()).isOk()) {
                throw BatchFailures.ofWrites("keys", List.copyOf(map.keySet()), List.copyOf(result().values()));
            }
        }
    }
}
