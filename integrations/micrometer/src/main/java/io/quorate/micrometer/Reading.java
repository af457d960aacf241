package io.quorate.micrometer;

import io.quorate.QuorateClient;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Something of a client that several meters read, fetched once for all of them. A meter that reads it for the second time gets it fresh, so a
 * registry that reads each meter once per scrape always shows the present.
 */
final class Reading<T> {
    /** For readers that pick single meters. */
    private static final long MAX_AGE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Function<QuorateClient, T> source;
    private final BitSet seenBy = new BitSet();
    private int meters;
    private @Nullable T value;
    private long takenNs;

    Reading(final Function<QuorateClient, T> source) {
        this.source = source;
    }

    /** What one more meter reads. Does not hold the client. */
    synchronized ToDoubleFunction<QuorateClient> meter(final ToDoubleFunction<T> part) {
        final int meter = meters++;
        return client -> read(client, meter, part);
    }

    private synchronized double read(final QuorateClient client, final int meter, final ToDoubleFunction<T> part) {
        T current = value;
        if (current == null || seenBy.get(meter) || System.nanoTime() - takenNs > MAX_AGE_NS) {
            current = source.apply(client);
            value = current;
            takenNs = System.nanoTime();
            seenBy.clear();
        }
        seenBy.set(meter);
        return part.applyAsDouble(current);
    }
}
