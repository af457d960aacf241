package io.quorate.comparison.internal.jobs;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.RateLimiter;
import io.quorate.near.NearCache;

/** One client and one near cache, with default options. */
final class QuorateInstance implements Instance {
    private static final String CACHED = "cached/";

    private final QuorateClient client;
    private final NearCache cache;
    private final AtomicKeys windows;
    private final RateLimiter limiter;

    QuorateInstance(final String url) {
        client = QuorateClient.connect(url);
        cache = NearCache.builder(client, CACHED).build();
        windows = client.atomic().withInitialTtl(WINDOW);
        limiter = client.atomic().rateLimiter("limiter", LIMIT, WINDOW);
    }

    @Override
    public Rows remote() {
        return new Rows(key -> client.get(key).text(), client::put);
    }

    @Override
    public Rows cached() {
        return new Rows(key -> cache.get(CACHED + key).text(), (key, value) -> client.put(CACHED + key, value));
    }

    @Override
    public long increment(final String key) {
        return client.atomic().increment(key, 1).value().number();
    }

    @Override
    public boolean allowsByIncrement(final String key) {
        return windows.increment(key, 1).value().number() <= LIMIT;
    }

    @Override
    public boolean allowsByLimiter(final String key) {
        return limiter.tryAcquire(key).allowed();
    }

    @Override
    public void withFairLock(final String name, final Runnable work) {
        client.atomic().withLease(name, LOCK_WAIT, LOCK_WAIT, lease -> {
            work.run();
            return name;
        });
    }

    @Override
    public void close() {
        cache.close();
        client.close();
    }
}
