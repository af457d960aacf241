package io.quorate.transport.grpc.internal.wire;

import io.grpc.Metadata;
import io.grpc.Status;
import io.quorate.internal.net.PeerText;
import io.quorate.transport.ReplicaListener;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a Quorate node's failure: a gRPC status that any client understands, and trailers with the full details.
 *
 * <p>The trailer {@code quorate-failure} has the names of fate and code, for example {@code refused/too-large}; {@code quorate-ring-epoch} has
 * the node's ring epoch. The names are part of the wire format and never change.
 */
public final class WireFailure {
    public static final Metadata.Key<String> FAILURE =
            Metadata.Key.of("quorate-failure", Metadata.ASCII_STRING_MARSHALLER);
    public static final Metadata.Key<String> RING_EPOCH =
            Metadata.Key.of("quorate-ring-epoch", Metadata.ASCII_STRING_MARSHALLER);

    /** Names by fate; empty for fates that are never sent. */
    private static final String[] FATES = {"", "", "refused", "overloaded", "stale-epoch", "maybe-applied"};

    /** Names by code. */
    private static final String[] CODES = {
        "unknown",
        "deadline",
        "disconnected",
        "invalid",
        "too-large",
        "unsupported",
        "overloaded",
        "cancelled",
        "node-fault",
        "closed",
        "protocol",
        "stale-epoch",
        "clock-ahead",
        "unauthenticated",
        "permission-denied",
        "stale-roster",
        "no-vote"
    };

    private WireFailure() {}

    public static Status statusOf(final int fate, final int code, final @Nullable String detail) {
        final Status status =
                switch (fate) {
                    case ReplicaListener.REFUSED ->
                        switch (code) {
                            case ReplicaListener.CODE_INVALID, ReplicaListener.CODE_TOO_LARGE ->
                                Status.INVALID_ARGUMENT;
                            case ReplicaListener.CODE_UNSUPPORTED -> Status.UNIMPLEMENTED;
                            case ReplicaListener.CODE_UNAUTHENTICATED -> Status.UNAUTHENTICATED;
                            case ReplicaListener.CODE_PERMISSION_DENIED -> Status.PERMISSION_DENIED;
                            default -> Status.FAILED_PRECONDITION;
                        };
                    case ReplicaListener.OVERLOADED ->
                        code == ReplicaListener.CODE_OVERLOADED ? Status.RESOURCE_EXHAUSTED : Status.UNAVAILABLE;
                    case ReplicaListener.STALE_EPOCH -> Status.FAILED_PRECONDITION;
                    default -> code == ReplicaListener.CODE_DEADLINE ? Status.DEADLINE_EXCEEDED : Status.INTERNAL;
                };
        return detail == null ? status : status.withDescription(PeerText.clean(detail));
    }

    public static Metadata trailersOf(final int fate, final int code, final long ringEpoch) {
        final Metadata trailers = new Metadata();
        trailers.put(FAILURE, nameOf(FATES, fate, "maybe-applied") + '/' + nameOf(CODES, code, "unknown"));
        if (ringEpoch != 0) {
            trailers.put(RING_EPOCH, Long.toUnsignedString(ringEpoch));
        }
        return trailers;
    }

    /** Parses a node's failure; null if the trailers have none that this client understands. */
    public static @Nullable Failure parse(final Metadata trailers, final String detail) {
        final String text = trailers.get(FAILURE);
        if (text == null) {
            return null;
        }
        final int slash = text.indexOf('/');
        final int fate = slash < 1 ? -1 : indexOf(FATES, text.substring(0, slash));
        if (fate < 0) {
            return null;
        }
        final int code = indexOf(CODES, text.substring(slash + 1));
        return new Failure(fate, Math.max(code, ReplicaListener.CODE_UNKNOWN), detail);
    }

    private static String nameOf(final String[] names, final int index, final String fallback) {
        return index >= 0 && index < names.length && !names[index].isEmpty() ? names[index] : fallback;
    }

    private static int indexOf(final String[] names, final String name) {
        for (int i = 0; i < names.length; i++) {
            if (names[i].equals(name)) {
                return i;
            }
        }
        return -1;
    }
}
