package io.quorate.transport.inprocess;

import io.quorate.transport.ReplicaRequest;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A bounded pool of the messages between clients and one run of a node. Limits their number and bytes, and reuses delivered ones.
 *
 * <p><b>Threads.</b> Thread-safe, by a briefly held lock.
 */
final class DeliveryPool {
    static final int MAX_UNDER_WAY = 16_384;
    static final long MAX_BYTES_UNDER_WAY = 64L << 20;

    private static final int MAX_POOLED = 1_024;

    private final RunningNode target;
    private final ArrayDeque<Delivery> pooled = new ArrayDeque<>();
    private int underWay;
    private long bytesUnderWay;

    DeliveryPool(final RunningNode target) {
        this.target = target;
    }

    /** Returns a delivery with a copy of the request, or null if there is no capacity. */
    @Nullable
    Delivery take(final ReplicaRequest request) {
        final long bytes = (long) request.keyLength() + request.valueLength();
        final Delivery delivery;
        synchronized (this) {
            // A message larger than the whole limit may still travel alone, so that the node can refuse it as too
            // large.
            if (underWay == MAX_UNDER_WAY || (underWay > 0 && bytesUnderWay + bytes > MAX_BYTES_UNDER_WAY)) {
                return null;
            }
            underWay++;
            bytesUnderWay += bytes;
            delivery = pooled.isEmpty() ? new Delivery(target) : pooled.pollLast();
        }
        boolean loaded = false;
        try {
            delivery.load(request, bytes);
            loaded = true;
            return delivery;
        } finally {
            if (!loaded) {
                release(delivery);
            }
        }
    }

    /** Counts the bytes of a reply; false if there is no capacity. */
    synchronized boolean tryGrow(final Delivery delivery, final long bytes) {
        if (bytesUnderWay + bytes > 2 * MAX_BYTES_UNDER_WAY) {
            return false;
        }
        bytesUnderWay += bytes;
        delivery.bytes += bytes;
        return true;
    }

    void release(final Delivery delivery) {
        final long bytes = delivery.bytes;
        delivery.reset();
        synchronized (this) {
            underWay--;
            bytesUnderWay -= bytes;
            if (pooled.size() < MAX_POOLED) {
                pooled.addLast(delivery);
            }
        }
    }
}
