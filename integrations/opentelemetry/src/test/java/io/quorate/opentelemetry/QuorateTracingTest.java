package io.quorate.opentelemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.quorate.QuorateClient;
import io.quorate.error.ValidationException;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import io.quorate.transport.inprocess.Delay;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.EmbeddedNode;
import io.quorate.transport.inprocess.FaultPlan;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("try") // a scope only has to be there
class QuorateTracingTest {
    private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("db.system.name");
    private static final AttributeKey<String> OPERATION = AttributeKey.stringKey("db.operation.name");
    private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");
    private static final AttributeKey<String> ADDRESS = AttributeKey.stringKey("server.address");
    private static final int CALLS = 50_000;
    private static final int ROUNDS = 10;

    private final InMemorySpanExporter spans = InMemorySpanExporter.create();

    @Test
    void shouldPutRequestsBelowTheOperationAndThatBelowTheCaller() {
        try (OpenTelemetrySdk sdk = sdk(Sampler.parentBased(Sampler.alwaysOn()))) {
            final Span caller = sdk.getTracer("test").spanBuilder("caller").startSpan();
            final Set<String> nodes;
            try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                    QuorateClient client = client(cluster, new QuorateTracing(sdk));
                    Scope scope = caller.makeCurrent()) {
                nodes = new TreeSet<>(cluster.addresses());
                client.put("k", "v");
                assertThrows(ValidationException.class, () -> client.get(""));
            }

            final SpanData put = only("put");
            assertEquals(caller.getSpanContext().getSpanId(), put.getParentSpanId());
            assertEquals("quorate", put.getAttributes().get(SYSTEM));
            assertEquals("put", put.getAttributes().get(OPERATION));
            assertEquals(StatusCode.UNSET, put.getStatus().getStatusCode());
            final List<SpanData> stores = named("store");
            assertEquals(
                    nodes,
                    stores.stream()
                            .map(store -> store.getAttributes().get(ADDRESS) + ":"
                                    + store.getAttributes().get(AttributeKey.longKey("server.port")))
                            .collect(Collectors.toCollection(TreeSet::new)));
            for (final SpanData store : stores) {
                assertEquals(put.getSpanId(), store.getParentSpanId());
                assertEquals(put.getTraceId(), store.getTraceId());
                assertTrue(store.getEndEpochNanos() >= store.getStartEpochNanos());
            }
            final SpanData refused = only("get");
            assertEquals(
                    ValidationException.class.getName(), refused.getAttributes().get(ERROR));
            assertEquals(StatusCode.ERROR, refused.getStatus().getStatusCode());
        }
    }

    @Test
    void shouldGiveTheSpanTheListenersAccountWhenACallIsSlow() {
        final List<SlowCall> heard = new CopyOnWriteArrayList<>();
        try (OpenTelemetrySdk sdk = sdk(Sampler.alwaysOn());
                EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = client(cluster, new QuorateTracing(sdk) {
                    @Override
                    public void onSlowCall(final SlowCall call) {
                        heard.add(call);
                    }
                })) {
            cluster.nodes().forEach(node -> node.faults()
                    .replies(FaultPlan.NONE.withDelay(Delay.fixed(Duration.ofMillis(120)))));

            client.atomic().increment("secret", 1);

            final SpanData span = only("atomic_write");
            assertEquals("increment", span.getAttributes().get(AttributeKey.stringKey("quorate.slow.call")));
            assertEquals("REPLICA", span.getAttributes().get(AttributeKey.stringKey("quorate.slow.cause")));
            assertEquals(
                    heard.get(0).toString(), span.getAttributes().get(AttributeKey.stringKey("quorate.slow.account")));
            assertFalse(span.getAttributes().toString().contains("secret"));
        }
    }

    @Test
    void shouldPutEveryKeyBelowTheCallerWhenABatchOutlivesItsScope() {
        try (OpenTelemetrySdk sdk = sdk(Sampler.alwaysOn());
                EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = client(cluster, new QuorateTracing(sdk))) {
            final Span caller = sdk.getTracer("test").spanBuilder("caller").startSpan();
            final CompletableFuture<?> batch;
            cluster.nodes().forEach(EmbeddedNode::pause);
            try (Scope scope = caller.makeCurrent()) {
                batch = client.async()
                        .getAll(IntStream.range(0, 300)
                                .mapToObj(Integer::toString)
                                .toList());
            }
            cluster.nodes().forEach(EmbeddedNode::resume);
            batch.join();

            assertEquals(
                    Collections.nCopies(300, caller.getSpanContext().getSpanId()),
                    named("get").stream().map(SpanData::getParentSpanId).toList());
        }
    }

    @Test
    void shouldTraceNothingWhenTheCallerIsNotSampled() {
        try (OpenTelemetrySdk sdk = sdk(Sampler.alwaysOff());
                EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = client(cluster, new QuorateTracing(sdk))) {
            final Span caller = sdk.getTracer("test").spanBuilder("caller").startSpan();
            try (Scope scope = caller.makeCurrent()) {
                client.put("k", "v");
            }
            assertEquals(List.of(), spans.getFinishedSpanItems());
        }
    }

    @Test
    void shouldAllocateNothingForAnOperationThatIsNotTraced() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (OpenTelemetrySdk sdk = sdk(Sampler.alwaysOff())) {
            final QuorateTracing tracing = new QuorateTracing(sdk, 0);
            final Span caller = sdk.getTracer("test").spanBuilder("caller").startSpan();
            long least = Long.MAX_VALUE;
            try (Scope scope = caller.makeCurrent()) {
                for (int round = 0; round < ROUNDS; round++) {
                    final long before = threads.getCurrentThreadAllocatedBytes();
                    for (int i = 0; i < CALLS; i++) {
                        assertNull(tracing.onStart(OperationKind.GET));
                    }
                    least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
                }
            }
            assertEquals(0, least, "bytes for " + CALLS + " operations");
        }
    }

    @Test
    void shouldRefuseAShareThatIsNone() {
        try (OpenTelemetrySdk sdk = sdk(Sampler.alwaysOn())) {
            assertThrows(IllegalArgumentException.class, () -> new QuorateTracing(sdk, 1.5));
        }
    }

    private OpenTelemetrySdk sdk(final Sampler sampler) {
        return OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .setSampler(sampler)
                        .addSpanProcessor(SimpleSpanProcessor.create(spans))
                        .build())
                .build();
    }

    private static QuorateClient client(final EmbeddedCluster cluster, final QuorateTracing tracing) {
        return QuorateClient.builder()
                .seeds(cluster.addresses())
                .transport(cluster.transport())
                .listener(tracing)
                .connect();
    }

    private SpanData only(final String name) {
        final List<SpanData> found = named(name);
        assertEquals(1, found.size(), () -> spans.getFinishedSpanItems().toString());
        return found.get(0);
    }

    private List<SpanData> named(final String name) {
        return spans.getFinishedSpanItems().stream()
                .filter(span -> span.getName().equals(name))
                .toList();
    }
}
