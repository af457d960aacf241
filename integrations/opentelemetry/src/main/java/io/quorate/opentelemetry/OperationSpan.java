package io.quorate.opentelemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.quorate.error.QuorateException;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.TracingListener.OperationTrace;
import io.quorate.ring.internal.HostPort;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The span of one operation. Makes the span of a request once that has ended, with the times that the client measured. */
final class OperationSpan implements OperationTrace {
    static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("db.system.name");
    static final AttributeKey<String> OPERATION = AttributeKey.stringKey("db.operation.name");
    static final String QUORATE = "quorate";

    private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");
    private static final AttributeKey<String> ADDRESS = AttributeKey.stringKey("server.address");
    private static final AttributeKey<Long> PORT = AttributeKey.longKey("server.port");
    private static final int HEX = 16;

    private final Tracer tracer;
    private final Context context;
    private final Span span;

    OperationSpan(final Tracer tracer, final Context callers, final Span span) {
        this.tracer = tracer;
        this.context = callers.with(span);
        this.span = span;
    }

    @Override
    public long requestId() {
        return Long.parseUnsignedLong(span.getSpanContext().getSpanId(), HEX);
    }

    @Override
    public void onReply(final String node, final byte request, final long latencyNs) {
        request(node, request, latencyNs, null);
    }

    @Override
    public void onNoReply(final String node, final byte request, final long latencyNs, final int code) {
        request(node, request, latencyNs, causeOf(code));
    }

    @Override
    public void onSlow(final SlowCall call) {
        span.setAttribute("quorate.slow.call", call.operation());
        span.setAttribute("quorate.slow.cause", call.cause().name());
        span.setAttribute("quorate.slow.account", call.toString());
    }

    @Override
    public void onEnd(final @Nullable QuorateException error) {
        if (error != null) {
            span.setAttribute(ERROR, error.getClass().getName());
            span.setStatus(StatusCode.ERROR, String.valueOf(error.getMessage()));
        }
        span.end();
    }

    private void request(final String node, final byte request, final long latencyNs, final @Nullable String cause) {
        final Instant end = Instant.now();
        final HostPort address = HostPort.parse(node);
        final String name = nameOf(request);
        final Span sent = tracer.spanBuilder(name)
                .setParent(context)
                .setSpanKind(SpanKind.CLIENT)
                .setStartTimestamp(end.minusNanos(latencyNs))
                .setAttribute(SYSTEM, QUORATE)
                .setAttribute(OPERATION, name)
                .setAttribute(ADDRESS, address.host())
                .setAttribute(PORT, (long) address.port())
                .startSpan();
        if (cause != null) {
            sent.setAttribute(ERROR, cause);
            sent.setStatus(StatusCode.ERROR);
        }
        sent.end(end);
    }

    private static String nameOf(final byte request) {
        return switch (request) {
            case ReplicaRequest.READ -> "read";
            case ReplicaRequest.READ_VERSION -> "read_version";
            case ReplicaRequest.STORE -> "store";
            case ReplicaRequest.REPAIR -> "write_back";
            default -> "request";
        };
    }

    private static String causeOf(final int code) {
        return switch (code) {
            case ReplicaListener.CODE_DEADLINE -> "deadline";
            case ReplicaListener.CODE_DISCONNECTED -> "disconnected";
            case ReplicaListener.CODE_INVALID -> "invalid";
            case ReplicaListener.CODE_TOO_LARGE -> "too_large";
            case ReplicaListener.CODE_UNSUPPORTED -> "unsupported";
            case ReplicaListener.CODE_OVERLOADED -> "overloaded";
            case ReplicaListener.CODE_CANCELLED -> "cancelled";
            case ReplicaListener.CODE_NODE_FAULT -> "node_fault";
            case ReplicaListener.CODE_CLOSED -> "closed";
            case ReplicaListener.CODE_PROTOCOL -> "protocol";
            case ReplicaListener.CODE_STALE_EPOCH -> "stale_epoch";
            case ReplicaListener.CODE_CLOCK_AHEAD -> "clock_ahead";
            default -> "unknown";
        };
    }
}
