package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.limit.Allowances;
import io.quorate.engine.internal.limit.PermitReturn;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.internal.fields.SpaceShare;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Gives back the permits that a closing client's rate limiters hold ahead, a bounded number of keys at a time.
 *
 * <p><b>Threads.</b> One thread calls {@link #advance}; any may end a call.
 */
public final class PermitReturns implements AtomicCall.Handler {
    private static final int MAX_IN_FLIGHT = 256;

    private final AtomicEngine engine;
    private final Iterator<PermitReturn> waiting;
    private final int maxInFlight;
    private final long timeoutNs;
    private final AtomicInteger inFlight = new AtomicInteger();

    /** An outage must not hold up the close for a timeout per key. */
    private volatile boolean hasOutage;

    PermitReturns(
            final AtomicEngine engine,
            final @Nullable Allowances allowances,
            final int maxOperations,
            final long timeoutNs) {
        this.engine = engine;
        this.waiting = (allowances == null ? List.<PermitReturn>of() : allowances.takeBlocks()).iterator();
        this.maxInFlight = Math.min(MAX_IN_FLIGHT, maxOperations);
        this.timeoutNs = timeoutNs;
    }

    /** Starts further returns. False once all have ended. */
    public boolean advance() {
        while (hasMore() && inFlight.get() < maxInFlight) {
            final PermitReturn next = waiting.next();
            inFlight.incrementAndGet();
            engine.beginWhileClosing(next.counter(), next, timeoutNs, this);
        }
        return inFlight.get() > 0 || hasMore();
    }

    private boolean hasMore() {
        return !hasOutage && waiting.hasNext();
    }

    @Override
    public SpaceShare share() {
        return SpaceShare.LIMITER;
    }

    @Override
    public void onVerdict(final Verdict verdict) {
        inFlight.decrementAndGet();
    }

    @Override
    public void onError(final QuorateException error) {
        hasOutage = true;
        inFlight.decrementAndGet();
    }
}
