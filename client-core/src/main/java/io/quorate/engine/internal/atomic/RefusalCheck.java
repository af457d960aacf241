package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.limit.Allowance;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Verdict;
import java.util.concurrent.CompletableFuture;

/** Reads the counter of a remembered refusal in the background, to find a reset. It takes no permit, and a failure lifts nothing. */
public final class RefusalCheck implements AtomicCall.Handler {
    private final Allowance allowance;
    private final long knownWindow;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private RefusalCheck(final Allowance allowance) {
        this.allowance = allowance;
        this.knownWindow = allowance.knownWindow();
    }

    public static void start(
            final AtomicEngine engine, final Allowance allowance, final byte[] counter, final long timeoutNs) {
        if (!engine.pressure().holdsCallsBack()) {
            final RefusalCheck check = new RefusalCheck(allowance);
            final AtomicCall call = engine.change(counter, null, Changes.GET, timeoutNs, check);
            final var unused = check.ended.exceptionally(cancelled -> {
                engine.cancel(call);
                return false;
            });
            engine.background().cancelAtClose(check.ended);
        }
    }

    @Override
    public void onVerdict(final Verdict verdict) {
        ended.complete(true);
        try {
            allowance.onRead(knownWindow, verdict);
        } catch (final ValidationException noNumber) {
            onError(noNumber);
        }
    }

    @Override
    public void onError(final QuorateException error) {
        // The refusal stays, and a later call checks it.
        ended.complete(false);
    }
}
