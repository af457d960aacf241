package io.quorate.opentelemetry;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.TracingListener;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives each operation of a client a span, and each request to a replica a span below it. Set it as the client's listener:
 * {@code QuorateClient.builder().listener(new QuorateTracing(openTelemetry))}. Extend it to hear other events as well.
 *
 * <p><b>Names.</b> Follow OpenTelemetry's conventions for databases: the span {@code get} has {@code db.system.name}, {@code db.operation.name} and,
 * if it failed, {@code error.type}. The spans of requests also have {@code server.address} and {@code server.port}. A slow operation
 * has {@code quorate.slow.call}, {@code quorate.slow.cause} and {@code quorate.slow.account}. Values are never shown.
 *
 * <p><b>Sampling.</b> An operation is traced if the caller's span is. Without a span of the caller, a given share is offered to the SDK, whose sampler
 * decides.
 *
 * <p><b>Allocation.</b> None for an operation that is not traced.
 *
 * <p><b>On the node.</b> Every request carries the id of its operation's span as its request id.
 *
 * <p><b>Threads.</b> Thread-safe. The caller's span is the one that is current when the operation or its batch is started.
 */
public class QuorateTracing implements TracingListener {
    private static final String[] NAMES = names();

    private final Tracer tracer;
    private final double rootRatio;

    /**
     * Offers every operation to the SDK's sampler.
     *
     * @param openTelemetry where the spans go
     */
    public QuorateTracing(final OpenTelemetry openTelemetry) {
        this(openTelemetry, 1);
    }

    /**
     * Offers a share of the operations that have no caller's span.
     *
     * @param openTelemetry where the spans go
     * @param rootRatio the share, 0 to 1
     */
    public QuorateTracing(final OpenTelemetry openTelemetry, final double rootRatio) {
        if (!(rootRatio >= 0 && rootRatio <= 1)) {
            throw new IllegalArgumentException("rootRatio=" + rootRatio + " must be 0 to 1");
        }
        this.tracer = openTelemetry.getTracer("io.quorate");
        this.rootRatio = rootRatio;
    }

    private static String[] names() {
        final OperationKind[] kinds = OperationKind.values();
        final String[] names = new String[kinds.length];
        for (final OperationKind kind : kinds) {
            names[kind.ordinal()] = kind.name().toLowerCase(Locale.ROOT);
        }
        return names;
    }

    @Override
    public final @Nullable OperationTrace onStart(final OperationKind operation) {
        return begin(operation, Context.current());
    }

    @Override
    public final Supplier<@Nullable OperationTrace> onBatchStart(final OperationKind operation, final int keyCount) {
        final Context context = Context.current();
        return () -> begin(operation, context);
    }

    private @Nullable OperationTrace begin(final OperationKind operation, final Context context) {
        final SpanContext caller = Span.fromContext(context).getSpanContext();
        if (caller.isValid() ? !caller.isSampled() : !isDrawn()) {
            return null;
        }
        final String name = NAMES[operation.ordinal()];
        final Span span = tracer.spanBuilder(name)
                .setParent(context)
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(OperationSpan.SYSTEM, OperationSpan.QUORATE)
                .setAttribute(OperationSpan.OPERATION, name)
                .startSpan();
        return span.isRecording() ? new OperationSpan(tracer, context, span) : null;
    }

    private boolean isDrawn() {
        return rootRatio == 1 || (rootRatio > 0 && ThreadLocalRandom.current().nextDouble() < rootRatio);
    }
}
