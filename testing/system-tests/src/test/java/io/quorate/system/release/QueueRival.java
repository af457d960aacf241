package io.quorate.system.release;

import io.quorate.Lease;
import io.quorate.QuorateClient;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Uses only what release 5 has, so that it runs on the jar of each later one too. */
public final class QueueRival implements Consumer<String>, AutoCloseable {
    private final QuorateClient client;

    public QueueRival(final String url) {
        this.client = QuorateClient.connect(url);
    }

    /** Takes a job and its key, such as {@code get/a}. */
    @Override
    public void accept(final String job) {
        final String key = job.substring(job.indexOf('/') + 1);
        if (job.startsWith("get/")) {
            client.atomic().get(key);
        } else if (job.startsWith("increment/")) {
            client.atomic().withInitialTtl(Duration.ofHours(1)).increment(key, 1);
        } else {
            renew(key);
        }
    }

    private void renew(final String name) {
        try (Lease lease = client.atomic()
                .acquire(name, Duration.ofSeconds(3), Duration.ofSeconds(30))
                .orElseThrow()) {
            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(4);
            while (System.nanoTime() - untilNs < 0) {
                client.atomic().get(name);
            }
            if (lease.lost().isDone()) {
                throw new IllegalStateException("the lease was lost");
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
