package io.quorate.comparison.internal.jobs;

import io.quorate.AtomicKeys;
import io.quorate.CallOptions;
import io.quorate.KeyResult;
import io.quorate.Lease;
import io.quorate.OperationCallback;
import io.quorate.QuorateClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Quorate's client with default options. */
final class QuorateStore implements Store {

    private final QuorateClient client;
    private final AtomicKeys sessions;
    private final AtomicKeys windows;

    QuorateStore(final String url) {
        client = QuorateClient.connect(url);
        sessions = client.atomic().withTtl(SESSION_TTL);
        windows = client.atomic().withInitialTtl(SHORT_TTL);
    }

    @Override
    public @Nullable String get(final String key) {
        return client.get(key).text();
    }

    @Override
    public List<@Nullable String> getAll(final List<String> keys) {
        final List<@Nullable String> values = new ArrayList<>(keys.size());
        client.getAll(keys)
                .values()
                .forEach(result -> values.add(result.orElseThrow().text()));
        return values;
    }

    @Override
    public void put(final String key, final String value) {
        client.put(key, value);
    }

    @Override
    public void putAll(final Map<String, String> entries) {
        client.putAll(entries).values().forEach(KeyResult::orElseThrow);
    }

    @Override
    public void putWithTtl(final String key, final String value) {
        sessions.set(key, value);
    }

    @Override
    public boolean claim(final String key, final String value) {
        return client.atomic().putIfAbsent(key, value).applied();
    }

    @Override
    public long countCall(final String key) {
        return windows.increment(key, 1).value().number();
    }

    @Override
    public boolean lockAndUnlock(final String key) {
        final Optional<Lease> lease = client.atomic().acquire(key, SHORT_TTL, Duration.ZERO);
        lease.ifPresent(Lease::close);
        return lease.isPresent();
    }

    @Override
    public Consumer<byte[]> asyncGet(final IntConsumer callback) {
        final OperationCallback reused = view -> callback.accept(view.error() == null ? view.valueLength() : -1);
        return key -> client.callbacks().get(key, 0, key.length, CallOptions.DEFAULT, reused);
    }

    @Override
    public void close() {
        client.close();
    }
}
