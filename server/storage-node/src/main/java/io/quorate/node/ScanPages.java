package io.quorate.node;

import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.KeyHash;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.transport.internal.fields.PageWriter;
import io.quorate.version.Versions;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests for pages of scans, away from the threads that serve gets. It keeps nothing between two pages.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ScanPages {
    private static final Logger LOG = LoggerFactory.getLogger(ScanPages.class);

    /** A visit to so many bytes of a value counts as one more. */
    private static final int BYTES_PER_VISIT = 1 << 10;

    private static final int VISITS_PER_CELL = 256;
    private static final int MAX_CELL_BITS = 32;

    private final LocalStore store;
    private final StorageEngine engine;
    private final NodeRing ring;
    private final KeyHash hash;
    private volatile Executor worker;

    ScanPages(
            final LocalStore store,
            final StorageEngine engine,
            final NodeRing ring,
            final KeyHash hash,
            final Executor worker) {
        this.store = store;
        this.engine = engine;
        this.ring = ring;
        this.hash = hash;
        this.worker = worker;
    }

    void use(final Executor newWorker) {
        worker = newWorker;
    }

    void serve(final ReplicaRequest request, final NodeReply reply) {
        final PageTerms terms = PageTerms.of(request);
        if (terms == null) {
            reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_INVALID, "the terms of the page are malformed");
            return;
        }
        final ReplicaRequest copy = new NodeRequest().copyOf(request);
        try {
            worker.execute(() -> answer(copy, terms, reply));
        } catch (final RejectedExecutionException e) {
            reply.fail(
                    ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "too many pages of scans are waiting");
        }
    }

    private void answer(final ReplicaRequest request, final PageTerms terms, final NodeReply reply) {
        try {
            final byte[] prefix = new byte[request.keyLength()];
            request.bytes().get(request.keyOffset(), prefix);
            final PageWriter page = read(prefix, terms);
            final ByteBuffer records = page.records();
            reply.setHeld(ReplicaReply.VALUE, page.reach(), keyCount());
            reply.setValue(records, 0, records.limit());
        } catch (final IllegalArgumentException e) {
            reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_INVALID, e.getMessage());
            return;
        } catch (final Throwable e) {
            // Without the cause, which may name a key that the client has no right to.
            reply.fail(
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_NODE_FAULT,
                    "the store cannot be scanned: see the node's log");
            LOG.warn("a page of a scan cannot be read", e);
            return;
        }
        // Again, since a page takes long, and a node without its vote may drop keys.
        if (ring.served().admits(request, reply, false)) {
            reply.complete();
        }
    }

    /** Of the whole store. With the count of a page, a client could move its range until it finds the hash of a key that it has no right to. */
    private long keyCount() {
        return Math.max(0, engine.entryCount() - Math.max(0, engine.tombstoneCount()));
    }

    private PageWriter read(final byte[] prefix, final PageTerms terms) {
        final PageWriter page = new PageWriter(prefix, terms);
        final long purgesBefore = store.ballots().purgeCount();
        final Visits visits = new Visits(terms.firstToken(), cellBits());
        scan(terms.firstToken(), terms.lastToken(), true, (name, record) -> {
            final long token = hash.hash(name, 0, name.length);
            if (!visits.admit(token, record.valueLength())) {
                return false;
            }
            return page.add(token, name, record);
        });
        // Also if no further record has come: by moving its end, a client could otherwise find the token of the next.
        if (visits.areUsedUp() && Long.compareUnsigned(visits.lastOfCell(), page.reach()) < 0) {
            page.endBefore(visits.lastOfCell() + 1);
        }
        if (!page.states().isEmpty()) {
            markSettled(page, terms, purgesBefore);
        }
        return page;
    }

    /** A get reads a promise after its state, since a state is stored even if a promise forbids it. So this takes a second pass. */
    private void markSettled(final PageWriter page, final PageTerms terms, final long purgesBefore) {
        final Map<ByteBuffer, PageWriter.State> settled = new LinkedHashMap<>();
        page.states().forEach(state -> settled.put(ByteBuffer.wrap(state.key()), state));
        scan(terms.firstToken(), page.reach(), false, (name, promise) -> {
            if (AtomicNames.isPromise(name)) {
                settled.computeIfPresent(
                        ByteBuffer.wrap(name, 0, name.length - AtomicNames.SUFFIX_BYTES),
                        (key, state) -> Versions.compare(
                                                promise.timestamp(),
                                                promise.writerId(),
                                                state.timestamp(),
                                                state.writerId())
                                        > 0
                                ? null
                                : state);
            }
            return true;
        });
        // A promise above a state may have been purged between the passes, but only up to the floor.
        final long doubtfulUpTo = store.ballots().purgeCount() == purgesBefore
                ? 0
                : store.ballots().get();
        for (final PageWriter.State state : settled.values()) {
            if (Long.compareUnsigned(state.timestamp(), doubtfulUpTo) > 0) {
                page.markSettled(state);
            }
        }
    }

    private void scan(
            final long first, final long last, final boolean wantValues, final StorageEngine.Visitor visitor) {
        store.scan(
                RingPlace.of(first),
                last == PageTerms.LAST_TOKEN ? new byte[0] : RingPlace.of(last + 1),
                Integer.MAX_VALUE,
                wantValues,
                visitor);
    }

    /** So many upper bits of a token name its cell. A cell costs a few hundred visits, but there are no more cells than records. */
    private int cellBits() {
        final long count = engine.entryCount();
        final long cells = Math.min(count, (count + engine.usedBytes() / BYTES_PER_VISIT) / VISITS_PER_CELL);
        return Math.max(1, Math.min(MAX_CELL_BITS, Long.SIZE - Long.numberOfLeadingZeros(cells)));
    }

    /**
     * Bounds the work of a page. The bound depends on keys that the client may have no right to. So it ends a page only between two coarse cells,
     * and does not count the first one: by moving its start, a client could otherwise find the hash of such a key.
     */
    private static final class Visits {
        private final int shift;
        private final long firstCell;
        private long cell;
        private long count;

        Visits(final long firstToken, final int cellBits) {
            this.shift = Long.SIZE - cellBits;
            this.firstCell = firstToken >>> shift;
            this.cell = firstCell;
        }

        boolean admit(final long token, final int valueBytes) {
            if (token >>> shift != cell && areUsedUp()) {
                return false;
            }
            cell = token >>> shift;
            count += cell == firstCell ? 0 : 1 + valueBytes / BYTES_PER_VISIT;
            return true;
        }

        boolean areUsedUp() {
            return count >= PageTerms.MAX_VISITS;
        }

        /** The last token in the cell of the last visit. */
        long lastOfCell() {
            return ((cell + 1) << shift) - 1;
        }
    }
}
