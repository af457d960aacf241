package io.quorate.system.release;

import io.quorate.AtomicKeys;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import java.time.Duration;
import java.util.function.LongConsumer;

/** Competes for a lease and a counter. Loaded like {@link ClientOfAnyRelease}, but only with releases that have atomic keys. */
final class Rival {
    private Rival() {}

    /** Increments twice: against the holder, and as the holder. Reports the token on entry, and its negation on exit. */
    static void takeTurn(final QuorateClient client, final LongConsumer tokens, final LongConsumer counts) {
        final AtomicKeys keys = client.atomic();
        counts.accept(keys.increment("turns", 1).value().number());
        try (Lease lease = keys.acquire("turn", Duration.ofMinutes(1), Duration.ofMinutes(2))
                .orElseThrow()) {
            tokens.accept(lease.token());
            counts.accept(keys.increment("turns", 1).value().number());
            tokens.accept(-lease.token());
        }
    }
}
