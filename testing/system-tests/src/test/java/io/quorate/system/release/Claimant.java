package io.quorate.system.release;

import io.quorate.AtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.QuorateClient;
import java.time.Duration;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** A client with default options that claims locks. It is loaded with the jar of a release, like {@link ClientOfAnyRelease}. */
public final class Claimant implements BiConsumer<String, LongConsumer>, AutoCloseable {

    private static final Duration TTL = Duration.ofMinutes(1);

    private final QuorateClient client;

    public Claimant(final String url) {
        this.client = QuorateClient.connect(url);
    }

    /** Claims a name, whose start says how. If it wins, it does the work with its token, and releases. */
    @Override
    public void accept(final String name, final LongConsumer work) {
        if (name.startsWith("lock")) {
            lock(name, work);
            return;
        }
        final AtomicKeys keys = client.atomic().withLeaseText("Zoë, 10.0.0.4:80");
        keys.acquire(name, TTL, name.startsWith("queue") ? TTL : Duration.ZERO).ifPresent(lease -> {
            try (lease) {
                work.accept(lease.token());
            }
        });
    }

    private void lock(final String name, final LongConsumer work) {
        final AtomicKeys keys = client.atomic().withTtl(TTL);
        final String owner = UUID.randomUUID().toString();
        final AtomicResult claim = keys.putIfAbsent(name, owner);
        if (claim.applied()) {
            work.accept(claim.value().version().timestamp());
            keys.release(name, owner);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
