package io.quorate.transport.grpc.internal.client.message;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.Status;
import io.quorate.internal.net.PeerText;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.internal.client.channel.Causes;
import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.grpc.internal.wire.WireFailure;
import java.util.Locale;

/**
 * Maps a gRPC status to the fate of a request and its cause.
 *
 * <p>A status with trailers comes from the server, all others from the client side. Only two client-side cases prove that nothing was applied:
 * the request never reached a connection, or the connection broke before the request's first byte was sent. A timeout proves nothing, because
 * data in the socket's queue is still sent once the peer reads again.
 *
 * <p>Quorate nodes report the fate of a request in trailers. For other servers, {@code RESOURCE_EXHAUSTED} alone proves nothing: gRPC libraries
 * also send it if the response exceeds the server's limit, after the request was applied.
 */
public final class StatusMapping {
    /**
     * How gRPC libraries word the refusal of a message that is too large: this is Java's. Those of Go, .NET and others mention what was
     * received.
     */
    private static final String JAVA_TOO_LARGE = "message exceeds maximum size";

    private static final String RECEIVED = "received message";
    private static final String LARGER = "larger than";
    private static final String EXCEEDS = "exceeds";

    private StatusMapping() {}

    /**
     * Converts a status other than OK into a failure.
     *
     * @param value the value of the request, which must not appear in text
     * @param cancelled whether the caller cancelled the call
     */
    public static Failure failureOf(
            final Status status,
            final Metadata trailers,
            final CallTrace trace,
            final ByteString value,
            final boolean cancelled) {
        return trace.trailersReceived()
                ? ofServer(status, trailers, PeerText.clean(status.getDescription(), value.asReadOnlyByteBuffer()))
                : ofThisSide(status, trace, cancelled);
    }

    private static Failure ofServer(final Status status, final Metadata trailers, final String text) {
        final Failure told = WireFailure.parse(trailers, text);
        if (told != null) {
            return told;
        }
        final String detail = status.getCode() + ": " + text;
        return switch (status.getCode()) {
            case INVALID_ARGUMENT, OUT_OF_RANGE -> Failure.refused(ReplicaListener.CODE_INVALID, detail);
            case UNIMPLEMENTED -> Failure.refused(ReplicaListener.CODE_UNSUPPORTED, detail);
            case UNAUTHENTICATED -> Failure.refused(ReplicaListener.CODE_UNAUTHENTICATED, detail);
            case PERMISSION_DENIED -> Failure.refused(ReplicaListener.CODE_PERMISSION_DENIED, detail);
            case FAILED_PRECONDITION ->
                trailers.containsKey(WireFailure.RING_EPOCH)
                        ? new Failure(ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_EPOCH, detail)
                        : Failure.refused(ReplicaListener.CODE_UNKNOWN, detail);
            case RESOURCE_EXHAUSTED ->
                saysRequestTooLarge(text)
                        ? Failure.refused(ReplicaListener.CODE_TOO_LARGE, detail)
                        : Failure.maybeApplied(ReplicaListener.CODE_OVERLOADED, detail);
            case DEADLINE_EXCEEDED -> Failure.maybeApplied(ReplicaListener.CODE_DEADLINE, detail);
            default -> Failure.maybeApplied(ReplicaListener.CODE_NODE_FAULT, detail);
        };
    }

    private static boolean saysRequestTooLarge(final String text) {
        final String words = text.toLowerCase(Locale.ROOT);
        return words.contains(JAVA_TOO_LARGE)
                || (words.contains(RECEIVED) && (words.contains(LARGER) || words.contains(EXCEEDS)));
    }

    private static Failure ofThisSide(final Status status, final CallTrace trace, final boolean cancelled) {
        final int fate = trace.streamCreated() ? ReplicaListener.MAYBE_APPLIED : ReplicaListener.NOT_SENT;
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED -> new Failure(fate, ReplicaListener.CODE_DEADLINE, "no answer by the deadline");
            case CANCELLED ->
                cancelled
                        ? new Failure(fate, ReplicaListener.CODE_CANCELLED, "cancelled by the caller")
                        : new Failure(fate, ReplicaListener.CODE_DISCONNECTED, "the server dropped the call");
            case UNAVAILABLE ->
                new Failure(
                        trace.headersSent() ? fate : ReplicaListener.NOT_SENT,
                        ReplicaListener.CODE_DISCONNECTED,
                        Causes.ofConnection(status));
            // It must be the response that is too large, because requests are checked before they are sent. So a store
            // has already been applied.
            case RESOURCE_EXHAUSTED ->
                new Failure(
                        fate,
                        ReplicaListener.CODE_TOO_LARGE,
                        "response too large: " + PeerText.clean(status.getDescription()));
            default -> new Failure(fate, ReplicaListener.CODE_PROTOCOL, Causes.described(status));
        };
    }
}
