package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.node.ProvenMembers;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.scan.NameLister;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorumNotMetException;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.internal.fields.PageTerms;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Walks over replicas without an order. A thread lists the names, and a get decides each. It remembers every name that it has found, since the
 * listing repeats some.
 *
 * <p>The thread never waits for the consumer. Once it is far enough ahead, it closes its connections and ends, and a later step starts another. So
 * a slow consumer leaves no connection idle, and an abandoned walk is only garbage.
 */
final class NameWalk implements Walk {
    /** Each get may bring a value of 1 MiB from each replica. */
    private static final int NAMES_PER_STEP = 32;

    /** The listing is as far ahead as the consumer has come, within these bounds. So a short scan reads little, and a long one seldom connects. */
    private static final int FEWEST_AHEAD = 512;

    private static final int MOST_AHEAD = 16_384;

    /** The failure is null unless the listing has broken off. */
    private record Names(
            List<KeyGets.Open> keys,
            int passedOver,
            boolean isLast,
            @Nullable Throwable failure) {
        int count() {
            return keys.size() + passedOver;
        }
    }

    private final Calls calls;
    private final Scans scans;
    private final ScanQuery query;
    private final Retries retries;
    private final KeyGets gets;

    // Only the thread of the listing uses these two. The lock passes them from one thread to the next.
    private final NameLister.Names source;
    private final Set<ByteBuffer> seen = new LinkedHashSet<>();

    // Guarded by this.
    private final Queue<Names> listed = new ArrayDeque<>();
    private CompletableFuture<Boolean> arrival = new CompletableFuture<>();
    private @Nullable Thread listing;
    private long listedCount;
    private long takenCount;
    private boolean hasListingEnded;

    private volatile boolean isClosed;

    NameWalk(final Calls calls, final NameLister lister, final ScanQuery query) {
        this.calls = calls;
        this.scans = calls.engine().parts().scans();
        this.source = lister.list(calls.engine().replication(), calls.env());
        this.query = query;
        this.retries = new Retries(scans, calls.env());
        this.gets = new KeyGets(calls, query);
    }

    @Override
    public CompletableFuture<Step> next() {
        if (isClosed) {
            return CompletableFuture.failedFuture(
                    new OperationCancelledException(query + " was closed", ErrorDetails.PERMANENT));
        }
        final long deadlineNs = calls.env().nowNs() + query.timeoutNs();
        return retries.until(deadlineNs, this::awaitNames).thenCompose(isDue -> decideFirst());
    }

    /** Ends once names are there, and otherwise when the time is up or the client closes. */
    private CompletableFuture<Boolean> awaitNames(final long leftNs) {
        final CompletableFuture<Boolean> due = new CompletableFuture<>();
        final List<NodeDescriptor> members = wantsListing() ? members() : null;
        synchronized (this) {
            if (members != null && !isClosed) {
                listing = new Thread(new Listing(members), "quorate-scan");
                listing.setDaemon(true);
                listing.start();
            }
            // A listing that was pausing a moment ago may have ended since, and then nobody would wake this step.
            if (!listed.isEmpty() || isClosed || wantsListing()) {
                return CompletableFuture.completedFuture(true);
            }
            arrival = due;
        }
        scans.after(leftNs, () -> due.complete(false));
        return due;
    }

    private synchronized boolean wantsListing() {
        return listing == null && !hasListingEnded && listedCount - takenCount <= mostAhead() / 2;
    }

    private synchronized long mostAhead() {
        return Math.min(MOST_AHEAD, Math.max(FEWEST_AHEAD, takenCount));
    }

    private List<NodeDescriptor> members() {
        final Topology topology = Retries.require(scans.topology());
        return ProvenMembers.of(IntStream.range(0, topology.ring().nodeCount())
                .mapToObj(node -> topology.node(node).status(calls.env().nowNs()))
                .toList());
    }

    private CompletableFuture<Step> decideFirst() {
        final Names names = first();
        if (names == null) {
            return CompletableFuture.completedFuture(new Step(List.of(), 0, false, null));
        }
        if (names.failure != null) {
            removeFirst();
            return CompletableFuture.failedFuture(names.failure);
        }
        return gets.getAll(names.keys).thenApply(found -> {
            removeFirst();
            return new Step(found, names.count() - found.size(), names.isLast, null);
        });
    }

    private synchronized @Nullable Names first() {
        return listed.peek();
    }

    private synchronized void removeFirst() {
        final Names names = listed.remove();
        takenCount += names.count();
        // Only the caller decides whether to list all over again after a failure, since that can go on for ever.
        hasListingEnded = hasListingEnded && names.failure == null;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (listing != null) {
            listing.interrupt();
        }
    }

    /** Lists names up to the next pause. */
    private final class Listing implements Runnable, NameLister.Visitor {
        private final List<NodeDescriptor> members;
        private final int maxKeys = Math.min(NAMES_PER_STEP, gets.maxAtOnce());
        private final List<Names> page = new ArrayList<>();
        private List<KeyGets.Open> keys = new ArrayList<>();
        private int passedOver;
        private SlowPage times = new SlowPage(calls, query);

        Listing(final List<NodeDescriptor> members) {
            this.members = members;
        }

        @Override
        public void run() {
            final Names end = listOn();
            if (end != null) {
                // A page that has broken off has names too, which count as seen.
                endStep();
                page.add(end);
            }
            final Runnable wake;
            synchronized (NameWalk.this) {
                listing = null;
                hasListingEnded = end != null;
                wake = handOver();
            }
            if (end != null && end.failure != null && !isClosed) {
                times.end(() -> "for the servers to list their keys", true, wake);
            } else {
                wake.run();
            }
        }

        /** Returns what ends the listing; null at a pause. */
        private @Nullable Names listOn() {
            Throwable failure;
            try {
                return source.resume(members, this) ? new Names(List.of(), 0, true, null) : null;
            } catch (final IOException e) {
                failure = new QuorumNotMetException(
                        query + " has broken off: " + e.getMessage(),
                        QuorumNotMetException.Reason.REPLICAS,
                        0,
                        0,
                        new ErrorDetails(Outcome.NOT_APPLIED, null, true, List.of(), e));
            } catch (final InterruptedException e) {
                // The flag stays clear: the thread is about to end, but first runs the callbacks of a waiting step.
                failure = scans.isClosed()
                        ? Retries.closed()
                        : new OperationCancelledException(query + " was closed", ErrorDetails.PERMANENT);
            } catch (final RuntimeException | Error e) {
                failure = e;
            }
            return new Names(List.of(), 0, false, failure);
        }

        @Override
        public void visit(final byte[] name, final boolean mayHaveValue) {
            if (mayHaveValue
                    && PageTerms.isWanted(name, query.prefix(), query.wants())
                    && seen.add(ByteBuffer.wrap(name))) {
                keys.add(new KeyGets.Open(AtomicNames.isState(name), AtomicNames.keyOf(name), null));
            } else if (!AtomicNames.isPromise(name)) {
                passedOver++;
            }
            if (keys.size() == maxKeys) {
                endStep();
            }
        }

        @Override
        public boolean endPage(final String member) throws InterruptedException {
            endStep();
            times.end(() -> "for " + member + " to list its keys", false, handOver());
            times = new SlowPage(calls, query);
            if (isClosed || scans.isClosed()) {
                throw new InterruptedException("nobody reads the scan any more");
            }
            synchronized (NameWalk.this) {
                return listedCount - takenCount < mostAhead();
            }
        }

        private void endStep() {
            if (!keys.isEmpty() || passedOver > 0) {
                page.add(new Names(keys, passedOver, false, null));
                keys = new ArrayList<>();
                passedOver = 0;
            }
        }

        /** Returns what wakes a step that waits. It runs callbacks, so the lock must be free by then. */
        private Runnable handOver() {
            synchronized (NameWalk.this) {
                listed.addAll(page);
                listedCount += page.stream().mapToInt(Names::count).sum();
                page.clear();
                final CompletableFuture<Boolean> waiting = arrival;
                return () -> waiting.complete(true);
            }
        }
    }
}
