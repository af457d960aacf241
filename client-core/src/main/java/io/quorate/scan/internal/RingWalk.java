package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.scan.PageSource;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.error.ErrorDetails;
import io.quorate.error.QuorateException;
import io.quorate.error.RingMismatchException;
import io.quorate.error.ValidationException;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Walks along the ring, a page at a time. All that it knows between two pages is a token, which is valid on every node and in every epoch. So it
 * outlasts restarts and changes of members, and holds nothing on the nodes.
 */
public final class RingWalk implements Walk {
    /** Of all pages of a round together, unless the cluster is very large. */
    private static final int MAX_ROUND_BYTES = 2 << 20;

    private static final int SMALLEST_PAGE_BYTES = 4 << 10;
    private static final int SHRINKING = 4;

    /** A node takes only so many requests for pages from a client, however small they are. */
    private static final int MOST_ROUNDS = 24;

    private final Calls calls;
    private final Scans scans;
    private final PageSource source;
    private final ScanQuery query;
    private final Retries retries;
    private final KeyGets gets;
    private final BulkCalls bulk;
    private final OtherKeys others = new OtherKeys();

    // Each step completes before the next begins, which publishes these.
    private TokenSpan left;
    private @Nullable PageMerge merge;
    private @Nullable Topology walked;
    private SlowPage times;

    public RingWalk(final Calls calls, final PageSource source, final ScanQuery query, final TokenSpan span) {
        this.calls = calls;
        this.scans = calls.engine().parts().scans();
        this.source = source;
        this.query = query;
        this.retries = new Retries(scans, calls.env());
        this.gets = new KeyGets(calls, query);
        this.bulk = new BulkCalls(calls, query.timeoutNs());
        this.left = span;
        this.times = new SlowPage(calls, query);
    }

    @Override
    public CompletableFuture<Step> next() {
        final PageMerge begun = merge;
        // A step that fails has used up a part of the merge, so the next try reads the pages again.
        merge = null;
        final CompletableFuture<PageMerge> pages =
                begun != null ? CompletableFuture.completedFuture(begun) : readNextPages();
        return pages.thenCompose(read -> {
            final PageMerge.Portion portion =
                    read.next(gets.maxAtOnce(), calls.env().wallMs());
            return gets.getAll(portion.open()).thenApply(got -> finish(read, portion, got));
        });
    }

    private CompletableFuture<PageMerge> readNextPages() {
        times = new SlowPage(calls, query);
        return times.endWith(readPagesInTurn(usualPageBytes()));
    }

    private int memberCount() {
        final Topology topology = scans.topology();
        return topology == null ? 1 : topology.ring().nodeCount();
    }

    private int usualPageBytes() {
        final long most = Math.min(source.maxBytes(), Math.max(PageTerms.USUAL_BYTES, MAX_ROUND_BYTES / memberCount()));
        return (int) Math.min(most, Math.max(SMALLEST_PAGE_BYTES, bulk.reads().shareBytes() / memberCount()));
    }

    private CompletableFuture<PageMerge> readPagesInTurn(final int pageBytes) {
        final long bytes =
                Math.max((long) pageBytes * memberCount(), bulk.reads().limitBytes() / MOST_ROUNDS);
        return bulk.turn(bulk.reads(), bytes).thenCompose(portion -> {
            portion.noteShrinkable();
            final long beganNs = calls.env().nowNs();
            return bulk.read(
                            portion,
                            bytes,
                            () -> readPages(pageBytes),
                            PageMerge::bytes,
                            pageBytes > SMALLEST_PAGE_BYTES ? 1 : BulkCalls.MOST_TRIES)
                    .exceptionallyCompose(failure -> {
                        final Throwable error = Retries.causeOf(failure);
                        final boolean isLate = error instanceof QuorateException known
                                && known.retryable()
                                && bulk.mayBeCongestion(known)
                                && calls.env().nowNs() - beganNs > query.timeoutNs() / 2;
                        return isLate && pageBytes > SMALLEST_PAGE_BYTES
                                ? readPagesInTurn(Math.max(SMALLEST_PAGE_BYTES, pageBytes / SHRINKING))
                                : CompletableFuture.failedFuture(failure);
                    });
        });
    }

    /** A node refuses a page that is too small for its first key. */
    private CompletableFuture<PageMerge> readPages(final int pageBytes) {
        final long deadlineNs = calls.env().nowNs() + query.timeoutNs();
        return retries.until(deadlineNs, leftNs -> readPages(pageBytes, leftNs))
                .exceptionallyCompose(failure ->
                        Retries.causeOf(failure) instanceof ValidationException && pageBytes < source.maxBytes()
                                ? readPages((int) Math.min(source.maxBytes(), (long) SHRINKING * pageBytes))
                                : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<PageMerge> readPages(final int pageBytes, final long timeoutNs) {
        final Topology topology = Retries.require(scans.topology());
        // A client may follow a cluster that has restarted empty. Its keys are not the rest of this scan.
        if (walked != null && walked.isWithdrawn()) {
            throw new RingMismatchException(
                    query + " has ended, since the client has changed to another cluster: start it again",
                    ErrorDetails.PERMANENT);
        }
        walked = topology;
        return times.begin(new PageRound(topology, calls.engine().replication(), query, left))
                .start(source, pageBytes, timeoutNs);
    }

    private Step finish(final PageMerge read, final PageMerge.Portion portion, final List<FoundKey> got) {
        portion.found().addAll(got);
        final int passedOver = others.passedOver(
                read.clusterKeys() * PageTerms.shareOfRing(left.first(), portion.lastToken()),
                portion.found().size(),
                portion.deadCount() + portion.open().size() - got.size());
        if (portion.lastToken() == left.last()) {
            return new Step(portion.found(), passedOver, true, null);
        }
        left = new TokenSpan(portion.lastToken() + 1, left.last());
        merge = portion.lastToken() == read.reach() ? null : read;
        return new Step(portion.found(), passedOver, false, left.cursor());
    }
}
