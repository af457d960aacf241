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
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Walks over replicas without an order. A thread of its own lists the names, and a get decides each. It remembers every name that it has found,
 * since the listing repeats some.
 */
final class NameWalk implements Walk {
    /** Each get may bring a value of 1 MiB from each replica. */
    private static final int NAMES_PER_STEP = 32;

    private static final int PASSED_OVER_PER_STEP = 256;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int WAITING_STEPS = 16;

    /** The failure is null unless the listing has broken off. */
    private record Names(
            List<KeyGets.Open> keys,
            int passedOver,
            boolean isLast,
            @Nullable Throwable failure) {}

    private final Calls calls;
    private final Scans scans;
    private final NameLister lister;
    private final ScanQuery query;
    private final Retries retries;
    private final KeyGets gets;
    private final Set<ByteBuffer> seen = new LinkedHashSet<>();
    private final BlockingQueue<Names> listed = new ArrayBlockingQueue<>(WAITING_STEPS);
    private volatile @Nullable Thread listing;
    private volatile boolean isClosed;

    NameWalk(final Calls calls, final NameLister lister, final ScanQuery query) {
        this.calls = calls;
        this.scans = calls.engine().part(Scans.class);
        this.lister = lister;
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
        final Names names = listed.peek();
        if (names != null && names.failure != null) {
            // Only the caller decides whether to list all over again, since that can go on for ever.
            listed.remove();
            listing = null;
            return CompletableFuture.failedFuture(names.failure);
        }
        return retries.until(deadlineNs, leftNs -> {
            if (names == null) {
                startListing();
                final CompletableFuture<Step> later = new CompletableFuture<>();
                scans.after(POLL_NS, () -> later.complete(new Step(List.of(), 0, false, null)));
                return later;
            }
            return gets.getAll(names.keys).thenApply(found -> {
                listed.remove();
                return new Step(found, names.passedOver + names.keys.size() - found.size(), names.isLast, null);
            });
        });
    }

    private void startListing() {
        if (listing == null) {
            final Topology topology = Retries.require(scans.topology());
            final List<NodeDescriptor> members = ProvenMembers.of(IntStream.range(
                            0, topology.ring().nodeCount())
                    .mapToObj(node -> topology.node(node).status(calls.env().nowNs()))
                    .toList());
            final Thread thread = new Thread(new Listing(this, members), "quorate-scan");
            thread.setDaemon(true);
            listing = thread;
            thread.start();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        final Thread thread = listing;
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** It holds its walk weakly, so that it also ends if nobody closes that. */
    private static final class Listing implements Runnable, NameLister.Visitor {
        private final WeakReference<NameWalk> walk;
        private final List<NodeDescriptor> members;
        private final Calls calls;
        private final Scans scans;
        private final NameLister lister;
        private final ScanQuery query;
        private final Set<ByteBuffer> seen;
        private final BlockingQueue<Names> listed;
        private final int maxKeys;
        private List<KeyGets.Open> keys = new ArrayList<>();
        private int passedOver;

        Listing(final NameWalk walk, final List<NodeDescriptor> members) {
            this.walk = new WeakReference<>(walk);
            this.members = members;
            this.calls = walk.calls;
            this.scans = walk.scans;
            this.lister = walk.lister;
            this.query = walk.query;
            this.seen = walk.seen;
            this.listed = walk.listed;
            this.maxKeys = Math.min(NAMES_PER_STEP, walk.gets.maxAtOnce());
        }

        @Override
        public void run() {
            try {
                final Throwable failure = listAll();
                handOver(failure == null);
                if (failure != null) {
                    put(new Names(List.of(), 0, false, failure));
                }
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private @Nullable Throwable listAll() throws InterruptedException {
            try {
                lister.list(members, calls.engine().replication(), calls.env(), this);
                return null;
            } catch (final IOException e) {
                return new QuorumNotMetException(
                        query + " has broken off: " + e.getMessage(),
                        QuorumNotMetException.Reason.REPLICAS,
                        0,
                        0,
                        new ErrorDetails(Outcome.NOT_APPLIED, null, true, List.of(), e));
            } catch (final RuntimeException | Error e) {
                return e;
            }
        }

        @Override
        public void visit(final byte[] name, final boolean mayHaveValue) throws InterruptedException {
            if (mayHaveValue
                    && PageTerms.isWanted(name, query.prefix(), query.wants())
                    && seen.add(ByteBuffer.wrap(name))) {
                keys.add(new KeyGets.Open(AtomicNames.isState(name), AtomicNames.keyOf(name), null));
            } else if (!AtomicNames.isPromise(name)) {
                passedOver++;
            }
            if (keys.size() == maxKeys || passedOver == PASSED_OVER_PER_STEP) {
                handOver(false);
            }
        }

        private void handOver(final boolean isLast) throws InterruptedException {
            put(new Names(keys, passedOver, isLast, null));
            keys = new ArrayList<>();
            passedOver = 0;
        }

        private void put(final Names names) throws InterruptedException {
            while (!listed.offer(names, 1, TimeUnit.SECONDS)) {
                if (walk.get() == null || scans.isClosed()) {
                    throw new InterruptedException("nobody reads the scan any more");
                }
            }
        }
    }
}
