package io.quorate.spring;

import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.TracingListener;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives an operation a span if its caller's span is sampled. Other operations cost a look at the current span. Values are never shown. */
final class OperationSpans implements TracingListener {

    private static final int HEX = 16;

    private final Tracer tracer;

    OperationSpans(final Tracer tracer) {
        this.tracer = tracer;
    }

    @Override
    public @Nullable OperationTrace onStart(final OperationKind operation) {
        return begin(operation, tracer.currentSpan());
    }

    @Override
    public Supplier<@Nullable OperationTrace> onBatchStart(final OperationKind operation, final int keyCount) {
        final Span caller = tracer.currentSpan();
        return () -> begin(operation, caller);
    }

    private @Nullable OperationTrace begin(final OperationKind operation, final @Nullable Span caller) {
        if (caller == null || !Boolean.TRUE.equals(caller.context().sampled())) {
            return null;
        }
        final String name = operation.name().toLowerCase(Locale.ROOT);
        return new Trace(tracer.spanBuilder()
                .setParent(caller.context())
                .name(name)
                .kind(Span.Kind.CLIENT)
                .remoteServiceName("quorate")
                .tag("db.system.name", "quorate")
                .tag("db.operation.name", name)
                .start());
    }

    private record Trace(Span span) implements OperationTrace {

        @Override
        public long requestId() {
            final String id = span.context().spanId();
            return id.isEmpty() ? 0 : Long.parseUnsignedLong(id, HEX);
        }

        @Override
        public void onReply(final String node, final byte request, final long latencyNs) {
            span.event("reply from " + node);
        }

        @Override
        public void onNoReply(final String node, final byte request, final long latencyNs, final int code) {
            span.event("no reply from " + node);
        }

        @Override
        public void onSlow(final SlowCall call) {
            span.tag("quorate.slow.call", call.operation());
            span.tag("quorate.slow.cause", call.cause().name());
            span.tag("quorate.slow.account", call.toString());
        }

        @Override
        public void onEnd(final @Nullable QuorateException error) {
            if (error != null) {
                span.error(error);
            }
            span.end();
        }
    }
}
