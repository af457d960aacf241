package io.quorate.call.internal;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.slot.OperationIds;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A batch of plain keys. It offers them to the engine in {@linkplain Chunk chunks}. A key that the engine does not take in this way gets an
 * operation of its own.
 *
 * @param <T> result of one key
 * @param <R> result of the whole batch
 */
public final class PlainBatch<T, R> extends Batch<T, R> {

    private static final DecisionHandler HANDLER = (view, item) -> ((PlainBatch<?, ?>.Item) item).decided(view);

    /** A batch waits until this share of its places is free. Otherwise each single key that ends would start another. */
    private static final int SMALLEST_CHUNK_SHARE = 4;

    private final ResultReader<T> reader;

    /** The thread that is starting a burst of operations; written only by the thread that pumps. */
    private volatile @Nullable Thread bursting;

    private boolean finishesAfterBurst;

    /** The executor completes the future; null stands for the thread that decides the last key. */
    public PlainBatch(
            final Calls calls,
            final OperationKind kind,
            final BatchEntries<T, R> entries,
            final ResultReader<T> reader,
            final BatchTimeout timeout,
            final @Nullable Executor executor) {
        super(calls, kind, nameOf(kind), entries, timeout, executor);
        this.reader = reader;
    }

    private static String nameOf(final OperationKind kind) {
        return switch (kind) {
            case PUT -> "putAll";
            case DELETE -> "deleteAll";
            default -> "getAll";
        };
    }

    @Override
    Single newSingle(final int index) {
        return new Item(index);
    }

    @Override
    Offer offer(final int index, final int places, final int freePlaces, final int mostKeys, final long leftNs) {
        if (!fitsChunk(index) || !fitsChunk(index + 1) || !calls.engine().takesChunks(kind)) {
            return Offer.DECLINED;
        }

        final int left = entries.size() - index;
        if (freePlaces < Math.min(left, places / SMALLEST_CHUNK_SHARE)) {
            return Offer.NEEDS_MORE_PLACES;
        }
        // With two chunks in flight, client and nodes work at the same time.
        final int wanted = left <= freePlaces ? left : Math.min(freePlaces, places / 2);
        final int count = Math.min(Math.min(wanted, mostKeys), Chunk.MAX_KEYS);
        if (wanted > count) {
            beginBurst();
        }
        return count > 1 && new Part(index, count).tryBegin(leftNs) ? Offer.TAKEN : Offer.DECLINED;
    }

    @Override
    boolean beginsNarrow() {
        return kind == OperationKind.DELETE && entries.wantsPrevious() && entries.size() > calls.batchConcurrency();
    }

    @Override
    boolean bringsUnknownValues() {
        return kind == OperationKind.GET || (kind == OperationKind.DELETE && entries.wantsPrevious());
    }

    @Override
    boolean sharesOperations() {
        return true;
    }

    private boolean fitsChunk(final int index) {
        return index < entries.size() && entries.length(index) <= Chunk.MAX_ENTRY_BYTES;
    }

    /** So that each node gets its share of several operations in one frame. */
    private void beginBurst() {
        if (bursting == null && calls.engine().beginBurst()) {
            bursting = Thread.currentThread();
        }
    }

    @Override
    void afterStarts() {
        if (bursting != null) {
            bursting = null;
            calls.engine().endBurst();
        }
        if (finishesAfterBurst) {
            super.finish();
        }
    }

    @Override
    void finish() {
        if (bursting == Thread.currentThread()) {
            // Dependent stages of the batch may wait for operations of their own, which the burst must not hold back.
            finishesAfterBurst = true;
        } else {
            super.finish();
        }
    }

    /** Stores the result of a key, and returns whether it has succeeded. */
    private boolean take(final Member member, final int index, final OperationView view) {
        final QuorateException error = view.error();
        if (error == null) {
            member.onReply(index, view.valueLength());
            entries.succeeded(index, reader.read(view));
        } else {
            keyFailed(member, index, error);
        }
        return error == null;
    }

    private final class Item extends Single implements Chunk.Successor {

        private long id;

        Item(final int index) {
            super(index);
        }

        @Override
        void begin(final byte[] key, final byte[] value, final long leftNs) {
            beginBurst();
            id = calls.begin(kind, key, value, entries.wantsPrevious(), leftNs, HANDLER, this);
        }

        @Override
        void cancel() {
            calls.engine().cancelNow(id);
        }

        @Override
        void cancelAtStart() {
            calls.engine().cancel(id);
        }

        @Override
        public DecisionHandler handler() {
            return HANDLER;
        }

        @Override
        public Object attachment() {
            return this;
        }

        @Override
        public void onStarted(final long operationId) {
            id = operationId;
            onStarted();
        }

        void decided(final OperationView view) {
            final boolean isOk;
            try {
                isOk = take(this, index, view);
            } catch (final Throwable fault) {
                onEnded(1, 0, fault);
                return;
            }
            onEnded(1, isOk ? 1 : 0, null);
        }
    }

    /** Keys that share an operation. */
    private final class Part extends Member implements Chunk {

        private final int first;
        private long id;
        private int firstNumber;
        private int offeredCount;
        private int offeredBytes;
        private int claimedCount;
        private int decidedCount;
        private int successes;

        Part(final int first, final int maxCount) {
            this.first = first;
            while (offeredCount < maxCount && fitsChunk(first + offeredCount)) {
                offeredBytes += (int) entries.length(first + offeredCount++);
            }
        }

        boolean tryBegin(final long leftNs) {
            try {
                id = calls.engine().beginChunk(this, leftNs);
            } catch (final Throwable fault) {
                endPortion(Integer.MAX_VALUE);
                throw fault;
            }
            if (id != OperationIds.NONE) {
                onStarted();
                return true;
            }
            for (int position = 0; position < claimedCount; position++) {
                Objects.requireNonNull(entries.shared()).release(first + position);
            }
            return false;
        }

        @Override
        public boolean tryClaim(final int position) {
            final SharedGets shared = entries.shared();
            if (shared == null) {
                return true;
            }
            final boolean isClaimed = shared.tryClaim(first + position);
            claimedCount += isClaimed ? 1 : 0;
            return isClaimed;
        }

        @Override
        public @Nullable ReadObserver observerOf(final int position) {
            return observerOfKey(first + position);
        }

        @Override
        void cancel() {
            calls.engine().cancelNow(id);
        }

        @Override
        void cancelAtStart() {
            calls.engine().cancel(id);
        }

        @Override
        public OperationKind kind() {
            return kind;
        }

        @Override
        public boolean wantsPrevious() {
            return entries.wantsPrevious();
        }

        @Override
        public int offeredCount() {
            return offeredCount;
        }

        @Override
        public int offeredBytes() {
            return offeredBytes;
        }

        @Override
        public byte[] key(final int position) {
            return entries.key(first + position);
        }

        @Override
        public byte[] value(final int position) {
            return entries.value(first + position);
        }

        @Override
        public Chunk.Successor newSuccessor(final int position) {
            final Item item = new Item(first + position);
            item.lastNumber = firstNumber + position;
            item.calledNs = calledNs;
            item.portion = portion;
            return item;
        }

        @Override
        public void onTaken(final int count) {
            firstNumber = PlainBatch.this.onTaken(this, count);
            lastNumber = firstNumber + count - 1;
        }

        @Override
        public void onDecided(final int position, final OperationView view) {
            successes += take(this, first + position, view) ? 1 : 0;
            decidedCount++;
        }

        @Override
        public void onEnd(final @Nullable Throwable fault) {
            onEnded(decidedCount, successes, fault);
        }
    }
}
