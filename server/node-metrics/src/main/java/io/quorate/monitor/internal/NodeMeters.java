package io.quorate.monitor.internal;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.quorate.node.NodeMeter;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.AnswerListener;
import io.quorate.node.internal.Nodes;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a node tells about itself, how long its answers take, and the state of its JVM. */
final class NodeMeters implements MeterBinder, AutoCloseable {
    /** By the constants of {@link io.quorate.transport.ReplicaRequest}. */
    private static final String[] KINDS = {
        "other",
        "read",
        "read_version",
        "store",
        "repair",
        "ring_state",
        "prepare",
        "accept",
        "read_pair",
        "queued_prepare",
        "withdraw",
        "changes"
    };
    /** By {@link #outcome}. */
    private static final String[] OUTCOMES = {"answered", "refused", "overloaded", "stale_epoch", "maybe_applied"};

    private static final Duration[] BUCKETS = Stream.of(
                    10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000,
                    1_000_000)
            .map(us -> Duration.of(us, ChronoUnit.MICROS))
            .toArray(Duration[]::new);

    private final StorageNode node;
    /** Held here, since a registry does not hold what its counters read. */
    private final List<NodeMeter> meters;

    private final Supplier<@Nullable String> notReady;
    private final JvmGcMetrics collections = new JvmGcMetrics();

    NodeMeters(final StorageNode node, final List<NodeMeter> more, final Supplier<@Nullable String> notReady) {
        this.node = node;
        this.meters = Stream.concat(node.meters().stream(), more.stream()).toList();
        this.notReady = notReady;
    }

    @Override
    public void bindTo(final MeterRegistry registry) {
        Gauge.builder("quorate.node.ready", notReady, reason -> reason.get() == null ? 1 : 0)
                .description("1 if the node should get traffic, else 0.")
                .strongReference(true)
                .register(registry);
        meters.forEach(meter -> register(meter, registry));
        Nodes.partsOf(node).listen(new Requests(registry));
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections.bindTo(registry);
    }

    private static void register(final NodeMeter meter, final MeterRegistry registry) {
        if (meter.isCounter()) {
            FunctionCounter.builder(
                            meter.name(), meter, counter -> counter.value().getAsDouble())
                    .baseUnit(meter.unit())
                    .description(meter.description())
                    .register(registry);
        } else {
            Gauge.builder(meter.name(), meter, gauge -> gauge.value().getAsDouble())
                    .baseUnit(meter.unit())
                    .description(meter.description())
                    .strongReference(true)
                    .register(registry);
        }
    }

    @Override
    public void close() {
        Nodes.partsOf(node).listen(null);
        collections.close();
    }

    /** The constants of {@link io.quorate.transport.ReplicaListener}, without {@code NOT_SENT}, which no node says. */
    private static int outcome(final int fate) {
        return Math.max(0, fate - 1);
    }

    /** A timer for each kind of request and outcome, there from the start so that rates of rare ones are right. */
    private static final class Requests implements AnswerListener {
        private final Timer[] timers = new Timer[KINDS.length * OUTCOMES.length];

        Requests(final MeterRegistry registry) {
            for (int i = 0; i < timers.length; i++) {
                timers[i] = Timer.builder("quorate.node.requests")
                        .tags("request", KINDS[i / OUTCOMES.length], "outcome", OUTCOMES[i % OUTCOMES.length])
                        .description("Time from a request's arrival at the node to its answer.")
                        .serviceLevelObjectives(BUCKETS)
                        .register(registry);
            }
        }

        @Override
        public void onAnswer(final byte kind, final int fate, final long ns) {
            final int known = kind > 0 && kind < KINDS.length ? kind : 0;
            timers[known * OUTCOMES.length + outcome(fate)].record(ns, TimeUnit.NANOSECONDS);
        }
    }
}
