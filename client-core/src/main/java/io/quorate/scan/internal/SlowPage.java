package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.SlowCall.Cause;
import io.quorate.time.Env;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Books the time of one page, from now on, and reports the page if it is slow. The gets that follow a page are calls of their own.
 *
 * <p><b>Threads.</b> One at a time.
 */
final class SlowPage {
    private final SlowCalls slow;
    private final Env env;
    private final ScanQuery query;
    private final long beganNs;
    private final TimeAccount times;
    private @Nullable PageRound round;

    SlowPage(final Calls calls, final ScanQuery query) {
        this.slow = calls.engine().parts().scans().slowCalls();
        this.env = calls.env();
        this.query = query;
        this.beganNs = env.nowNs();
        this.times = new TimeAccount(beganNs);
    }

    /** The members are asked now, for the first time or again. */
    PageRound begin(final PageRound next) {
        if (round == null) {
            times.bookWindow(env.nowNs());
        } else {
            times.book(Cause.RETRIES, "for pages that failed, and the pauses after them", env.nowNs());
        }
        round = next;
        return next;
    }

    /** Returns the same result, and ends with it. */
    CompletableFuture<PageMerge> endWith(final CompletableFuture<PageMerge> pages) {
        final CompletableFuture<PageMerge> result = new CompletableFuture<>();
        final var unused = pages.whenComplete((merge, failure) -> end(
                () -> round == null ? "for the client to connect" : round.awaited(),
                failure != null,
                failure == null ? () -> result.complete(merge) : () -> result.completeExceptionally(failure)));
        return result;
    }

    /**
     * Ends the page.
     *
     * @param awaited the words for the time that is not booked yet
     * @param answer passes the page on. It runs before the log, which may block
     */
    void end(final Supplier<String> awaited, final boolean hasFailed, final Runnable answer) {
        SlowCall account = null;
        try {
            final long nowNs = env.nowNs();
            if (slow.isReported(nowNs - beganNs)) {
                times.book(Cause.REPLICA, awaited.get(), nowNs);
                final OperationKind kind =
                        (query.wants() & PageTerms.PLAIN) == 0 ? OperationKind.ATOMIC_GET : OperationKind.GET;
                account = slow.accountOf(kind, "scan", query.prefix(), nowNs - beganNs, hasFailed, times, null);
                slow.tellListener(account);
            }
        } finally {
            answer.run();
        }
        if (account != null) {
            slow.log(account);
        }
    }
}
