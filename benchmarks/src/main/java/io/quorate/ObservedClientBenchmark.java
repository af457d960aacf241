package io.quorate;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.quorate.bench.internal.Clients;
import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.Values;
import io.quorate.metrics.ClientListener;
import io.quorate.micrometer.QuorateMetrics;
import io.quorate.opentelemetry.QuorateTracing;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import jdk.jfr.Recording;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * What it costs an operation that somebody observes the client.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar ObservedClientBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: gets by the callback API as in {@link InProcessQuorumBenchmark}, by who observes: nobody; Micrometer, with a registry of Prometheus that is
 * scraped every second; OpenTelemetry, where no operation is sampled; a flight recording of operations over 20 ms, of which there are none.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(3)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 10, time = 1)
public class ObservedClientBenchmark {
    private static final int KEY_COUNT = 1 << 14;
    private static final int KEY_BYTES = 16;

    /** Who observes. */
    @Param({"nobody", "micrometer", "opentelemetry", "jfr"})
    public String observer = "nobody";

    /** Length of each value. */
    @Param("100")
    public int valueBytes = 100;

    private final Keys keys = new Keys(KEY_COUNT, KEY_BYTES);
    private final ScheduledExecutorService scraper = Executors.newSingleThreadScheduledExecutor();
    private EmbeddedCluster cluster;
    private QuorateClient client;
    private @Nullable Future<?> scrapes;
    private @Nullable Recording recording;

    /** What each thread has for itself. */
    @State(Scope.Thread)
    public static class Cursor {
        private final LastDecision decision = new LastDecision();
        int next;
    }

    /** Starts everything, and puts every key. */
    @Setup
    public void start() {
        cluster = EmbeddedCluster.start(3);
        final ClientListener listener =
                observer.equals("opentelemetry") ? new QuorateTracing(OpenTelemetry.noop(), 0) : ClientListener.NONE;
        client = Clients.connect(
                Values.admitting(valueBytes, QuorateClient.builder())
                        .seeds(cluster.addresses())
                        .transport(cluster.transport())
                        .listener(listener),
                cluster.addresses().size());
        final byte[] value = Values.of(valueBytes);
        for (int i = 0; i < KEY_COUNT; i++) {
            client.put(keys.copy(i), value);
        }
        if (observer.equals("micrometer")) {
            final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            new QuorateMetrics(client).bindTo(registry);
            scrapes = scraper.scheduleAtFixedRate(registry::scrape, 1, 1, TimeUnit.SECONDS);
        } else if (observer.equals("jfr")) {
            final Recording running = new Recording();
            running.enable("quorate.Operation").with("latency", "20 ms");
            running.start();
            recording = running;
        }
    }

    /** Stops it all. */
    @TearDown
    public void stop() {
        if (scrapes != null) {
            scrapes.cancel(false);
        }
        scraper.shutdownNow();
        if (recording != null) {
            recording.close();
        }
        client.close();
        cluster.close();
    }

    /** A get by callback. */
    @Benchmark
    public long get(final Cursor cursor) {
        client.callbacks()
                .get(
                        keys.bytes(),
                        keys.offset(RandomOrder.at(cursor.next++)),
                        KEY_BYTES,
                        CallOptions.DEFAULT,
                        cursor.decision);
        return cursor.decision.take();
    }
}
