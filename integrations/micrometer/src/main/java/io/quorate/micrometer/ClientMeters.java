package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.RingHealth;
import io.quorate.metrics.Counter;
import io.quorate.metrics.LatencySnapshot;
import io.quorate.metrics.OperationKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The meters of one client in one registry. Holds no client, so that a registry does not keep one alive. */
final class ClientMeters {
    private static final String PREFIX = "quorate.client.";
    private static final String FAILED = "FAILED_";

    private final MeterRegistry registry;
    private final Tags tags;
    private final MetricsDetail detail;
    private final List<Meter> lasting = new ArrayList<>();
    private final Map<String, List<Meter>> byNode = new TreeMap<>();
    private final Reading<Map<String, NodeStatus>> nodes = new Reading<>(client ->
            client.nodes().stream().collect(Collectors.toMap(NodeStatus::name, Function.identity(), (a, b) -> a)));
    private boolean removed;

    ClientMeters(
            final MeterRegistry registry, final Tags tags, final QuorateClient client, final MetricsDetail detail) {
        this.registry = registry;
        this.tags = tags;
        this.detail = detail;
        for (final Counter counter : Counter.values()) {
            if (detail == MetricsDetail.BASIC && !isBasic(counter)) {
                continue;
            }
            lasting.add(FunctionCounter.builder(
                            nameOf(counter), client, read -> read.metrics().value(counter))
                    .tags(tags.and(tagsOf(counter)))
                    .description(descriptionOf(counter))
                    .register(registry));
        }
        gauge(client, "in.flight", null, "Operations in flight.", read -> read.metrics()
                .gauges()
                .inFlight());
        gauge(
                client,
                "threads.stuck",
                null,
                "Threads of the client without progress for a second.",
                read -> read.metrics().gauges().stuckThreads());
        gauge(
                client,
                "send.window",
                null,
                "Operations on plain keys that may await answers at a time.",
                read -> read.metrics().gauges().sendWindow());
        gauge(
                client,
                "send.window.atomic",
                null,
                "Atomic keys that may await answers at a time.",
                read -> read.metrics().gauges().atomicSendWindow());
        final Reading<RingHealth> ring = new Reading<>(QuorateClient::ringHealth);
        gauge(
                client,
                "ring.healthy",
                null,
                "1 if a node confirmed the ring recently, nothing contradicts it, and no thread is stuck, else 0.",
                ring.meter(health -> health.healthy() ? 1 : 0));
        gauge(client, "ring.epoch", null, "Epoch of the ring in use.", ring.meter(RingHealth::epoch));
        // Whoever reads this finds out which nodes there are now.
        final ToDoubleFunction<QuorateClient> members = ring.meter(RingHealth::members);
        gauge(client, "ring.members", null, "Members of that ring.", read -> {
            followRing(read);
            return members.applyAsDouble(read);
        });
        for (final OperationKind kind : OperationKind.values()) {
            final Tags ofKind = tags.and("operation", kind.name().toLowerCase(Locale.ROOT));
            final String what = "Time from an operation's start to its decision.";
            latency(client, "operation", ofKind.and("outcome", "success"), what, read -> read.metrics()
                    .decisions(kind));
            if (detail == MetricsDetail.ALL) {
                latency(client, "operation", ofKind.and("outcome", "failure"), what, read -> read.metrics()
                        .failures(kind));
            }
        }
        if (detail == MetricsDetail.ALL) {
            registerDetails(client);
        }
        followRing(client);
    }

    private void registerDetails(final QuorateClient client) {
        gauge(client, "in.flight.size", "bytes", "Keys and values of operations in flight.", read -> read.metrics()
                .gauges()
                .inFlightBytes());
        gauge(client, "lingering", null, "Decided operations that still wait for late replies.", read -> read.metrics()
                .gauges()
                .lingering());
        gauge(client, "repairs.pending", null, "Read repairs queued or waiting for their ack.", read -> read.metrics()
                .gauges()
                .pendingRepairs());
        latency(client, "repair", tags, "Time from a read repair to its ack.", read -> read.metrics()
                .repairs());
        latency(client, "write.back", tags, "Time from a get's write-back to its ack.", read -> read.metrics()
                .writeBacks());
        latency(client, "retry", tags, "Time from a retry to its reply.", read -> read.metrics()
                .retries());
    }

    private static boolean isBasic(final Counter counter) {
        // The counters with a tag are those of operations and failures.
        return counter == Counter.RETRIES
                || counter == Counter.NOT_SENT
                || counter.name().startsWith("LIMITER_")
                || counter.name().startsWith("TRANSACTION_")
                || tagsOf(counter).iterator().hasNext();
    }

    /** The name of a counter without its prefix: {@code FAILED_X} is one meter with a tag, and so are gets, puts and deletes. */
    private static String nameOf(final Counter counter) {
        return switch (counter) {
            case GETS, PUTS, DELETES, ATOMIC_GETS, ATOMIC_WRITES -> PREFIX + "operations";
            default ->
                counter.name().startsWith(FAILED)
                        ? PREFIX + "failures"
                        : PREFIX + counter.name().toLowerCase(Locale.ROOT).replace('_', '.');
        };
    }

    private static String descriptionOf(final Counter counter) {
        return switch (counter) {
            case GETS, PUTS, DELETES, ATOMIC_GETS, ATOMIC_WRITES ->
                "Operations accepted. Those refused at once count only as failures.";
            default ->
                counter.name().startsWith(FAILED)
                        ? "Operations that failed, by cause."
                        : "The client's counter " + counter + ".";
        };
    }

    private static Tags tagsOf(final Counter counter) {
        return switch (counter) {
            case GETS -> Tags.of("operation", "get");
            case PUTS -> Tags.of("operation", "put");
            case DELETES -> Tags.of("operation", "delete");
            case ATOMIC_GETS -> Tags.of("operation", "atomic_get");
            case ATOMIC_WRITES -> Tags.of("operation", "atomic_write");
            default ->
                counter.name().startsWith(FAILED)
                        ? Tags.of(
                                "cause",
                                counter.name().substring(FAILED.length()).toLowerCase(Locale.ROOT))
                        : Tags.empty();
        };
    }

    /** Gives meters to nodes that are new, and takes them from those that are gone. */
    private synchronized void followRing(final QuorateClient client) {
        if (removed) {
            return;
        }
        final List<String> present = client.metrics().nodes();
        byNode.entrySet().removeIf(old -> {
            final boolean gone = !present.contains(old.getKey());
            if (gone) {
                old.getValue().forEach(registry::remove);
            }
            return gone;
        });
        for (final String name : present) {
            if (!byNode.containsKey(name)) {
                byNode.put(name, metersOf(client, name));
            }
        }
    }

    private List<Meter> metersOf(final QuorateClient client, final String name) {
        final List<Meter> meters = new ArrayList<>();
        final Tags ofNode = tags.and("node", name);
        final String prefix = PREFIX + "node.";
        meters.add(Gauge.builder(prefix + "connected", client, status(name, node -> node.connected() ? 1 : 0))
                .tags(ofNode)
                .description("1 if the node is connected, else 0.")
                .register(registry));
        meters.add(Gauge.builder(prefix + "sick", client, status(name, node -> node.sick() ? 1 : 0))
                .tags(ofNode)
                .description("1 if the node is unhealthy, after too many failures in a row, else 0.")
                .register(registry));
        if (detail == MetricsDetail.BASIC) {
            return meters;
        }
        meters.add(Gauge.builder(prefix + "failures.in.row", client, status(name, NodeStatus::failuresInRow))
                .tags(ofNode)
                .description("Failures since the node's last success.")
                .register(registry));
        LatencyMeters.register(
                registry,
                client,
                prefix + "reply.duration",
                ofNode,
                detail,
                "Time from a send to the node's reply.",
                read -> orEmpty(read.metrics().replies(name)),
                meters::add);
        return meters;
    }

    private ToDoubleFunction<QuorateClient> status(final String name, final ToDoubleFunction<NodeStatus> part) {
        return nodes.meter(all -> {
            final NodeStatus node = all.get(name);
            return node == null ? Double.NaN : part.applyAsDouble(node);
        });
    }

    private static LatencySnapshot orEmpty(final @Nullable LatencySnapshot snapshot) {
        return snapshot == null ? LatencySnapshot.empty() : snapshot;
    }

    private void gauge(
            final QuorateClient client,
            final String name,
            final @Nullable String unit,
            final String description,
            final ToDoubleFunction<QuorateClient> value) {
        lasting.add(Gauge.builder(PREFIX + name, client, value)
                .tags(tags)
                .baseUnit(unit)
                .description(description)
                .register(registry));
    }

    private void latency(
            final QuorateClient client,
            final String name,
            final Tags ofThis,
            final String description,
            final Function<QuorateClient, LatencySnapshot> source) {
        LatencyMeters.register(
                registry, client, PREFIX + name + ".duration", ofThis, detail, description, source, lasting::add);
    }

    synchronized void remove() {
        removed = true;
        lasting.forEach(registry::remove);
        byNode.values().forEach(meters -> meters.forEach(registry::remove));
        byNode.clear();
    }
}
