package io.quorate.transport.grpc.internal.client.message;

import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/**
 * Converts requests into gRPC messages. Reuses the last message, because the sends of one request to several nodes follow each other.
 *
 * <p>Thread-safe. Concurrent senders evict each other's last message and have to create it again.
 */
public final class UnaryRequests {
    /** Larger messages are not kept, so that an idle client does not pin memory. */
    private static final int MAX_KEPT_BYTES = 64 << 10;

    private volatile @Nullable UnaryRequest last;

    /** Returns the message of a request. {@code older} selects the format for older servers. */
    public UnaryRequest of(final ReplicaRequest request, final boolean older) {
        final UnaryRequest known = last;
        if (known != null && known.isOf(request, older)) {
            return known;
        }
        final UnaryRequest made = new UnaryRequest(request, older);
        if (made.message().getSerializedSize() <= MAX_KEPT_BYTES) {
            last = made;
        }
        return made;
    }
}
