package io.quorate.transport.grpc.internal.client.message;

import io.quorate.transport.ReplicaRequest;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Converts requests into gRPC messages. Reuses the last message, because the sends of one request to several nodes follow each other.
 *
 * <p>Thread-safe. Concurrent senders evict each other's last message and have to create it again.
 */
public final class UnaryRequests {
    /** Larger messages are kept only until the next collection, so that an idle client does not pin memory. */
    private static final int MAX_KEPT_BYTES = 64 << 10;

    private volatile @Nullable UnaryRequest last;
    private volatile WeakReference<@Nullable UnaryRequest> lastLarge = new WeakReference<>(null);

    /** Returns the message of a request. {@code older} selects the format for older servers. */
    public UnaryRequest of(final ReplicaRequest request, final boolean older) {
        final boolean isLarge = request.valueLength() > MAX_KEPT_BYTES;
        final UnaryRequest known = isLarge ? lastLarge.get() : last;
        if (known != null && known.isOf(request, older)) {
            return known;
        }
        final UnaryRequest made = new UnaryRequest(request, older);
        if (isLarge) {
            lastLarge = new WeakReference<>(made);
        } else {
            last = made;
        }
        return made;
    }
}
