package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.limit.Allowance;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Verdict;

/** Reads the counter of a remembered refusal in the background, to find a reset. It takes no permit, and a failure lifts nothing. */
public final class RefusalCheck implements AtomicCall.Handler {
    private final Allowance allowance;
    private final long knownWindow;

    private RefusalCheck(final Allowance allowance) {
        this.allowance = allowance;
        this.knownWindow = allowance.knownWindow();
    }

    public static void start(
            final AtomicEngine engine, final Allowance allowance, final byte[] counter, final long timeoutNs) {
        if (!engine.overload().holdsCallsBack()) {
            engine.change(counter, null, Changes.GET, timeoutNs, new RefusalCheck(allowance));
        }
    }

    @Override
    public void onVerdict(final Verdict verdict) {
        try {
            allowance.onRead(knownWindow, verdict);
        } catch (final ValidationException noNumber) {
            onError(noNumber);
        }
    }

    @Override
    public void onError(final QuorateException error) {
        // The refusal stays, and a later call checks it.
    }
}
