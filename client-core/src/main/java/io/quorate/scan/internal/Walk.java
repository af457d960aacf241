package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.scan.NameLister;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.error.ErrorDetails;
import io.quorate.error.UnsupportedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A scan, step by step. A step may find nothing, but its work and its time are bounded.
 *
 * <p><b>Threads.</b> One step at a time; each may be asked for on any thread.
 */
public interface Walk extends AutoCloseable {
    /**
     * What a step has found.
     *
     * @param passedOver about how many other keys the replicas have read for it
     * @param cursor where another walk can go on; null at the end, and if the replicas have no order
     */
    record Step(
            List<FoundKey> keys,
            int passedOver,
            boolean isLast,
            @Nullable String cursor) {}

    /**
     * Starts a walk that suits the client's replicas.
     *
     * @throws UnsupportedException if they have no order, and the range is not the whole ring
     */
    static Walk start(final Calls calls, final ScanQuery query, final TokenSpan span) {
        final Scans scans = calls.engine().parts().scans();
        final NameLister names = scans.names();
        if (names == null) {
            return new RingWalk(calls, scans.pages(), query, span);
        }
        if (!span.equals(TokenSpan.ALL)) {
            throw new UnsupportedException(
                    "Redis lists keys in no order, so a scan there has no cursor and no parts: scan all at once",
                    ErrorDetails.PERMANENT);
        }
        return new NameWalk(calls, names, query);
    }

    /** Takes the next step. Its page and each of its gets wait for their turn, and then have the query's timeout. After a failure, the next call tries the same step again. */
    CompletableFuture<Step> next();

    @Override
    default void close() {}
}
