package io.quorate.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.QuorateClient;
import java.util.ArrayList;
import java.util.List;

/**
 * Publishes every counter, gauge and latency of a client: {@code new QuorateMetrics(client).bindTo(registry)}.
 *
 * <p>The meters read the client's own metrics when somebody reads them. Operations cost nothing more, and the values are exactly those of
 * {@link QuorateClient#metrics()}.
 *
 * <p><b>Names.</b> Start with {@code quorate.client}; {@code docs/metrics.md} lists them. Keys are never a tag.
 *
 * <p><b>Threads.</b> Thread-safe. Nodes that join or leave the ring get and lose their meters when the registry is next read.
 *
 * <p><b>Allocation.</b> Reading all meters copies each histogram once: about 40 KB each.
 *
 * <p><b>Ownership.</b> The registry does not keep the client in memory. Close this object to remove the meters, for example when the client is
 * replaced.
 */
public final class QuorateMetrics implements MeterBinder, AutoCloseable {
    private final QuorateClient client;
    private final Tags tags;
    private final MetricsDetail detail;
    private final List<ClientMeters> bound = new ArrayList<>();

    /**
     * Creates a binder without tags of its own.
     *
     * @param client the client
     */
    public QuorateMetrics(final QuorateClient client) {
        this(client, Tags.empty());
    }

    /**
     * Creates a binder.
     *
     * @param client the client
     * @param tags added to every meter; needed if several clients share a registry
     */
    public QuorateMetrics(final QuorateClient client, final Iterable<Tag> tags) {
        this(client, tags, MetricsDetail.ALL);
    }

    /**
     * Creates a binder that may publish fewer meters.
     *
     * @param client the client to read
     * @param tags added to every meter
     * @param detail which meters
     */
    public QuorateMetrics(final QuorateClient client, final Iterable<Tag> tags, final MetricsDetail detail) {
        this.detail = detail;
        this.client = client;
        this.tags = Tags.of(tags);
    }

    @Override
    public synchronized void bindTo(final MeterRegistry registry) {
        bound.add(new ClientMeters(registry, tags, client, detail));
    }

    /** Removes the meters from every registry. Idempotent. */
    @Override
    public synchronized void close() {
        bound.forEach(ClientMeters::remove);
        bound.clear();
    }
}
