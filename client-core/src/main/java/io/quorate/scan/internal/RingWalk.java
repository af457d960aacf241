package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.scan.PageSource;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.error.ErrorDetails;
import io.quorate.error.RingMismatchException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Walks along the ring, a page at a time. All that it knows between two pages is a token, which is valid on every node and in every epoch. So it
 * outlasts restarts and changes of members, and holds nothing on the nodes.
 */
public final class RingWalk implements Walk {
    private final Calls calls;
    private final Scans scans;
    private final PageSource source;
    private final ScanQuery query;
    private final Retries retries;
    private final KeyGets gets;

    // Each step completes before the next begins, which publishes these.
    private TokenSpan left;
    private @Nullable PageMerge merge;
    private @Nullable Topology walked;

    public RingWalk(final Calls calls, final PageSource source, final ScanQuery query, final TokenSpan span) {
        this.calls = calls;
        this.scans = calls.engine().part(Scans.class);
        this.source = source;
        this.query = query;
        this.retries = new Retries(scans, calls.env());
        this.gets = new KeyGets(calls, query);
        this.left = span;
    }

    @Override
    public CompletableFuture<Step> next() {
        final long deadlineNs = calls.env().nowNs() + query.timeoutNs();
        final PageMerge begun = merge;
        // A step that fails has used up a part of the merge, so the next try reads the pages again.
        merge = null;
        final CompletableFuture<PageMerge> pages =
                begun != null ? CompletableFuture.completedFuture(begun) : retries.until(deadlineNs, this::readPages);
        return pages.thenCompose(read -> {
            final PageMerge.Portion portion =
                    read.next(gets.maxAtOnce(), calls.env().wallMs());
            return retries.until(deadlineNs, leftNs -> gets.getAll(portion.open()))
                    .thenApply(got -> finish(read, portion, got));
        });
    }

    private CompletableFuture<PageMerge> readPages(final long timeoutNs) {
        final Topology topology = Retries.require(scans.topology());
        // A client may follow a cluster that has restarted empty. Its keys are not the rest of this scan.
        if (walked != null && walked.isWithdrawn()) {
            throw new RingMismatchException(
                    query + " has ended, since the client has changed to another cluster: start it again",
                    ErrorDetails.PERMANENT);
        }
        walked = topology;
        return new PageRound(topology, calls.engine().replication(), query, left).start(source, timeoutNs);
    }

    private Step finish(final PageMerge read, final PageMerge.Portion portion, final List<FoundKey> got) {
        portion.found().addAll(got);
        final int passedOver = portion.passedOver() + portion.open().size() - got.size();
        if (portion.lastToken() == left.last()) {
            return new Step(portion.found(), passedOver, true, null);
        }
        left = new TokenSpan(portion.lastToken() + 1, left.last());
        merge = portion.lastToken() == read.reach() ? null : read;
        return new Step(portion.found(), passedOver, false, left.cursor());
    }
}
