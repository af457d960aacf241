package io.quorate.system.release;

import io.quorate.QuorateClient;
import java.time.Duration;
import java.util.function.Predicate;

/** Uses only what release 7 has. It takes one permit of a key. */
public final class LimiterRival implements Predicate<String>, AutoCloseable {
    static final int LIMIT = 100_000;

    private final QuorateClient client;

    public LimiterRival(final String url) {
        this.client = QuorateClient.connect(url);
    }

    @Override
    public boolean test(final String key) {
        return client.atomic()
                .rateLimiter("calls", LIMIT, Duration.ofHours(1))
                .tryAcquire(key)
                .allowed();
    }

    @Override
    public void close() {
        client.close();
    }
}
