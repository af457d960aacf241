package io.quorate;

import java.util.Optional;

/**
 * A map over a client's plain keys.
 *
 * @param <V> the values
 * @param client stores them
 * @param format of keys and values
 */
record PlainKeyMap<V>(QuorateClient client, MapFormat<V> format) implements QuorateMap<V> {

    private static final CallOptions WITHOUT_PREVIOUS = CallOptions.DEFAULT.withWantPrevious(false);

    @Override
    public Optional<V> get(final String key) {
        final GetResult result = client.get(format.key(key));
        return format.decode(key, result.value(), result.version());
    }

    @Override
    public void put(final String key, final V value) {
        client.put(format.key(key), format.encode(value), WITHOUT_PREVIOUS);
    }

    @Override
    public void delete(final String key) {
        client.delete(format.key(key), WITHOUT_PREVIOUS);
    }
}
