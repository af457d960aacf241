package io.quorate.serving.internal.limits;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The memory for messages outside frames, over all connections: single calls of gRPC, and large frames of the direct
 * transport. It counts them while they arrive, and until their clients have read them.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public final class MessageBudget {

    public static final String NO_MEMORY = "the node has no memory for more messages";
    public static final String NO_MEMORY_FOR_ANSWER = "the node has no memory for the answer";

    private final long maxBytes;
    private final ClientLimits limits;
    private final AtomicLong usedBytes = new AtomicLong();

    public MessageBudget(final long maxBytes, final ClientLimits limits) {
        this.maxBytes = maxBytes;
        this.limits = limits;
    }

    /** Takes memory, also of the client's part if that is known; false, without taking any, if there is none left. */
    public boolean take(final @Nullable ClientLoad client, final long bytes) {
        if (usedBytes.addAndGet(bytes) > maxBytes
                || (client != null && !client.calls().take(0, bytes, limits))) {
            usedBytes.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    public void give(final @Nullable ClientLoad client, final long bytes) {
        usedBytes.addAndGet(-bytes);
        if (client != null) {
            client.calls().give(0, bytes);
        }
    }

    public long freeBytes(final ClientLoad client) {
        return Math.min(client.calls().freeBytes(limits), maxBytes - usedBytes.get());
    }
}
