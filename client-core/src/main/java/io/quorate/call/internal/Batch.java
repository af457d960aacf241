package io.quorate.call.internal;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.Engine;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.slot.WaitingCaller.AdmissionState;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.validation.KeyText;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs many keys with bounded concurrency, and collects a result or an error for each. It offers them to the engine in
 * {@linkplain Chunk chunks}. A key that the engine does not take in this way gets an operation of its own.
 *
 * <p><b>Threads.</b> Starts on the caller's thread. The thread that decides an operation starts the next one.
 *
 * <p><b>Guarantee.</b> Ends by the deadline. Each operation gets the time that is left; once none is left, the rest fail without being started.
 * See {@link #timeEachKey} for a batch without a deadline.
 *
 * @param <R> result of the whole batch
 */
public final class Batch<R> extends CallFuture<R> {

    private static final DecisionHandler HANDLER = (view, attachment) ->
            (attachment instanceof WaitingItem caller ? caller.item : (Batch<?>.Item) attachment).decided(view);

    /** A batch waits until this share of its places is free. Otherwise each single key that ends would start another. */
    private static final int SMALLEST_CHUNK_SHARE = 4;

    /** Further keys that were not started share an error. A million errors would hold up the loop for seconds. */
    private static final int MAX_OWN_ERRORS = 1_000;

    private final Calls calls;
    private final OperationKind kind;
    private final BatchEntries<R> entries;
    private final boolean wantPrevious;

    private final long timeoutNs;
    private volatile boolean timesEachKey;
    /** Of the batch, or of the key that began last. */
    private volatile long deadlineNs;

    /** When the present series of failed keys began; null after a success. */
    private final AtomicReference<@Nullable Long> failingSinceNs = new AtomicReference<>();
    /** The failure after which no more keys are started. */
    private volatile @Nullable QuorateException outage;

    private final OpenOperations open = new OpenOperations();
    private final AtomicInteger undecided;
    private final AtomicInteger succeeded = new AtomicInteger();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger pumps = new AtomicInteger();
    private volatile int begun;
    private volatile boolean aborted;
    private volatile boolean mayHaveApplied;
    /** The thread that is starting a burst of operations; written only by the thread that pumps. */
    private volatile @Nullable Thread bursting;

    private volatile boolean finishDue;

    /** The admission state of the next key; null if no caller is blocked, so that a full client refuses keys. */
    private volatile @Nullable AdmissionState nextAdmissionState;

    private volatile long deferredBytes;

    /** What a blocked caller has taken from the {@link Pacing}. */
    private final AtomicInteger permits = new AtomicInteger();

    // Only for the thread that pumps.
    private int unbegunCount;
    private @Nullable QuorateException sharedError;

    /** Completes when a key is deferred. No other is started until the caller has waited for capacity. */
    private volatile CompletableFuture<@Nullable Void> stall = new CompletableFuture<>();

    /**
     * Creates a batch; {@link #start} starts it.
     *
     * @param calls starts the operations
     * @param kind get, put or delete
     * @param entries the keys, and the places of their results
     * @param wantPrevious whether writes return previous values
     * @param timeoutNs timeout of the whole batch, from now
     * @param executor completes the future; null for the thread that decides the operation
     */
    public Batch(
            final Calls calls,
            final OperationKind kind,
            final BatchEntries<R> entries,
            final boolean wantPrevious,
            final long timeoutNs,
            final @Nullable Executor executor) {
        super(calls.engine(), executor, calls.faults());
        this.calls = calls;
        this.kind = kind;
        this.entries = entries;
        this.wantPrevious = wantPrevious;
        this.timeoutNs = timeoutNs;
        this.deadlineNs = calls.env().nowNs() + timeoutNs;
        this.undecided = new AtomicInteger(entries.size());
    }

    /**
     * Gives each key the whole timeout from its own start; call it before the batch starts. The batch then ends early only if keys have failed for
     * a whole timeout and none has succeeded. The first timeouts prove nothing: keys of a few lost replicas soon fill all places.
     */
    public void timeEachKey() {
        timesEachKey = true;
    }

    /** {@return this, started for a caller that awaits it by {@link BlockingCalls}} */
    public Batch<R> startBlocking() {
        nextAdmissionState = AdmissionState.FIRST;
        // A longer batch would keep its permits for too long.
        if (entries.size() > 1 && entries.size() <= calls.batchConcurrency()) {
            try {
                permits.set(calls.pacing().awaitBatch(entries.size(), timeoutNs));
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                aborted = true;
            }
        }
        return start();
    }

    @Override
    void awaitCapacityAsNeeded() throws InterruptedException {
        try {
            serveStalls();
        } finally {
            returnPermits(entries.size());
        }
    }

    private void returnPermits(final int count) {
        if (permits.get() > 0) {
            calls.pacing().endBatch(Math.max(0, Math.min(count, permits.getAndAdd(-count))));
        }
    }

    private void serveStalls() throws InterruptedException {
        while (awaitStall()) {
            final long bytes = deferredBytes;
            final AdmissionState admissionState = calls.gate().await(bytes, deadlineNs);
            try {
                stall = new CompletableFuture<>();
                nextAdmissionState = admissionState;
                pump();
            } finally {
                calls.gate().release(admissionState, bytes);
            }
        }
    }

    /** Returns false at the end of the batch, or once it is overdue. */
    private boolean awaitStall() throws InterruptedException {
        final CompletableFuture<Object> event = anyOf(this, stall);
        while (true) {
            final long untilNs = deadlineNs;
            try {
                Margin.get(event, untilNs - calls.env().nowNs(), BlockingCalls.MARGIN_NS);
                return !isDone() && !aborted;
            } catch (final ExecutionException e) {
                return false;
            } catch (final TimeoutException e) {
                if (untilNs == deadlineNs) {
                    return false;
                }
            }
        }
    }

    /** {@return this, started} */
    public Batch<R> start() {
        if (entries.size() == 0) {
            finish();
        } else {
            pump();
        }
        return this;
    }

    @Override
    void abort() {
        aborted = true;
        for (final long id : open.ids()) {
            calls.engine().cancelNow(id);
        }
        pump();
    }

    /** Starts as many operations as allowed. If another thread is already doing that, leaves the work to it, which also prevents recursion. */
    private void pump() {
        if (pumps.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            beginAsManyAsMayBe();
            seen = pumps.addAndGet(-seen);
        } while (seen != 0);
    }

    private void beginAsManyAsMayBe() {
        try {
            boolean mayContinue = true;
            while (mayContinue
                    && begun < entries.size()
                    && inFlight.get() < calls.batchConcurrency()
                    && (nextAdmissionState != AdmissionState.DEFERRED || aborted)) {
                mayContinue = beginNext(begun);
            }
        } catch (final Throwable fault) {
            aborted = true;
            begun = entries.size();
            fail(fault);
        } finally {
            if (bursting != null) {
                bursting = null;
                calls.engine().endBurst();
            }
        }
        if (finishDue) {
            finishDue = false;
            finish();
        }
    }

    /** Returns false if the next keys should wait for more free places. */
    private boolean beginNext(final int index) {
        final long nowNs = calls.env().nowNs();
        if (timesEachKey && index > 0) {
            deadlineNs = nowNs + timeoutNs;
        }
        final long leftNs = deadlineNs - nowNs;
        final boolean mayBegin = !aborted && leftNs > 0 && outage == null;
        if (mayBegin && startsChunk(index)) {
            final int concurrency = calls.batchConcurrency();
            final int free = concurrency - inFlight.get();
            final int left = entries.size() - index;
            if (free < Math.min(left, concurrency / SMALLEST_CHUNK_SHARE)) {
                return false;
            }
            // With two chunks in flight, client and nodes work at the same time.
            final int wanted = left <= free ? left : Math.min(free, concurrency / 2);
            if (wanted > Chunk.MAX_KEYS) {
                beginBurst();
            }
            if (wanted > 1 && tryBeginChunk(index, Math.min(wanted, Chunk.MAX_KEYS), leftNs)) {
                return true;
            }
        }
        beginAlone(index, mayBegin ? leftNs : 0);
        return true;
    }

    /** What a caller has got by waiting for capacity is for one key. */
    private boolean startsChunk(final int index) {
        final AdmissionState admissionState = nextAdmissionState;
        return (admissionState == null || admissionState == AdmissionState.FIRST)
                && fitsChunk(index)
                && fitsChunk(index + 1)
                && calls.engine().takesChunks(kind);
    }

    private boolean fitsChunk(final int index) {
        return index < entries.size() && entries.length(index) <= Chunk.MAX_ENTRY_BYTES;
    }

    private boolean tryBeginChunk(final int first, final int maxCount, final long leftNs) {
        final Part part = new Part(first, maxCount);
        final long id = calls.engine().beginChunk(part, leftNs);
        if (id != Engine.NO_OPERATION) {
            started(part, id);
        }
        return id != Engine.NO_OPERATION;
    }

    /** Without time left, the key fails instead. */
    private void beginAlone(final int index, final long leftNs) {
        final byte[] key;
        final byte[] value;
        try {
            key = entries.key(index);
            value = leftNs == 0 ? Values.EMPTY : entries.value(index);
        } catch (final ValidationException invalid) {
            calls.engine().metrics().increment(Counter.FAILED_VALIDATION);
            skip(index, invalid);
            return;
        }
        if (leftNs == 0) {
            skip(index, unbegun(key));
            return;
        }
        beginBurst();
        inFlight.incrementAndGet();
        final Item item = new Item(index);
        final Object attachment = item.attachment();
        final long id = calls.begin(kind, key, value, wantPrevious, leftNs, HANDLER, attachment);
        if (attachment instanceof WaitingItem caller) {
            if (caller.admissionState() == AdmissionState.DEFERRED) {
                inFlight.decrementAndGet();
                deferredBytes = (long) key.length + value.length;
                nextAdmissionState = AdmissionState.DEFERRED;
                stall.complete(null);
                return;
            }
            nextAdmissionState = AdmissionState.FIRST;
        }
        begun = index + 1;
        started(item, id);
    }

    /** So that each node gets its share of several operations in one frame. */
    private void beginBurst() {
        if (bursting == null && calls.engine().beginBurst()) {
            bursting = Thread.currentThread();
        }
    }

    private void skip(final int index, final QuorateException error) {
        begun = index + 1;
        entries.failed(index, error);
        end(1);
    }

    private void started(final OpenOperations.Operation operation, final long id) {
        if (open.add(operation, id) && aborted) {
            calls.engine().cancel(id);
        }
    }

    /** Stores the result of a key, and returns whether it has succeeded. */
    private boolean take(final int index, final OperationView view) {
        final QuorateException error = view.error();
        if (error == null) {
            entries.succeeded(index, view);
            return true;
        }
        if (error.outcome() == Outcome.INDETERMINATE) {
            mayHaveApplied = true;
        }
        if (timesEachKey) {
            watchForOutage(error);
        }
        entries.failed(index, error);
        return false;
    }

    private void ended(
            final OpenOperations.Operation operation,
            final int keyCount,
            final int successes,
            final @Nullable Throwable fault) {
        open.remove(operation);
        inFlight.addAndGet(-keyCount);
        if (fault != null) {
            fail(fault);
            abort();
            return;
        }
        if (successes > 0) {
            succeeded.addAndGet(successes);
            failingSinceNs.set(null);
        }
        if (keyCount > 0) {
            end(keyCount);
            pump();
        }
    }

    private void end(final int keyCount) {
        returnPermits(keyCount);
        if (undecided.addAndGet(-keyCount) > 0) {
            return;
        }
        if (bursting == Thread.currentThread()) {
            // Dependent stages of the batch may wait for operations of their own, which the burst must not hold back.
            finishDue = true;
        } else {
            finish();
        }
    }

    private void finish() {
        final R whole;
        try {

            if (isCancelRequested()) {
                fail(cancelled());
                return;
            }
            whole = entries.result();
        } catch (final Throwable fault) {
            fail(fault);
            return;
        }
        succeed(whole);
    }

    private QuorateException unbegun(final byte[] key) {
        if (unbegunCount++ < MAX_OWN_ERRORS) {
            return unbegun("key \"" + KeyText.of(key) + '"');
        }
        if (sharedError == null) {
            sharedError = unbegun("a key");
        }
        return sharedError;
    }

    private QuorateException unbegun(final String key) {
        final String what = kind + " of " + key + " was not started: ";
        if (aborted) {
            return new OperationCancelledException(what + "its batch was cancelled", ErrorDetails.TRANSIENT);
        }
        final long timeoutMs = TimeUnit.NANOSECONDS.toMillis(timeoutNs);
        final QuorateException cause = outage;
        final String why = cause == null
                ? "the " + timeoutMs + " ms deadline of its batch of " + entries.size() + " keys had passed"
                : "the keys before it had all failed for " + timeoutMs + " ms; repeat it when the cluster answers";
        return new QuorumNotMetException(
                what + why,
                QuorumNotMetException.Reason.DEADLINE,
                calls.quorumOf(kind),
                0,
                new ErrorDetails(Outcome.NOT_APPLIED, null, true, List.of(), cause));
    }

    /** An invalid key says nothing about the cluster, so only retryable errors count. */
    private void watchForOutage(final QuorateException error) {
        if (error.retryable()) {
            final long nowNs = calls.env().nowNs();
            final Long sinceNs = failingSinceNs.compareAndExchange(null, nowNs);
            if (sinceNs != null && nowNs - sinceNs >= timeoutNs) {
                outage = error;
            }
        }
    }

    private OperationCancelledException cancelled() {
        final Outcome outcome = kind != OperationKind.GET && (mayHaveApplied || succeeded.get() > 0)
                ? Outcome.INDETERMINATE
                : Outcome.NOT_APPLIED;
        return new OperationCancelledException(
                "a batch of " + entries.size() + ' ' + kind + "s was cancelled when " + succeeded.get()
                        + " had succeeded",
                new ErrorDetails(outcome, null, true, List.of(), null));
    }

    /** A key of a batch whose caller is blocked. */
    private static final class WaitingItem extends WaitingCaller {
        private final Batch<?>.Item item;

        WaitingItem(final Batch<?>.Item item, final AdmissionState admissionState) {
            this.item = item;
            admissionState(admissionState);
        }
    }

    /** A key with an operation of its own. */
    private final class Item extends OpenOperations.Operation implements Chunk.Successor {

        private final int index;

        Item(final int index) {
            this.index = index;
        }

        @Override
        public DecisionHandler handler() {
            return HANDLER;
        }

        @Override
        public Object attachment() {
            final AdmissionState admissionState = nextAdmissionState;
            return admissionState == null ? this : new WaitingItem(this, admissionState);
        }

        @Override
        public void onStarted(final long operationId) {
            started(this, operationId);
        }

        void decided(final OperationView view) {
            final boolean isOk;
            try {
                isOk = take(index, view);
            } catch (final Throwable fault) {
                ended(this, 1, 0, fault);
                return;
            }
            ended(this, 1, isOk ? 1 : 0, null);
        }
    }

    /** Keys that share an operation. */
    private final class Part extends OpenOperations.Operation implements Chunk {

        private final int first;
        private int offeredCount;
        private int offeredBytes;
        private int decidedCount;
        private int successes;

        Part(final int first, final int maxCount) {
            this.first = first;
            while (offeredCount < maxCount && fitsChunk(first + offeredCount)) {
                offeredBytes += (int) entries.length(first + offeredCount++);
            }
        }

        @Override
        public OperationKind kind() {
            return kind;
        }

        @Override
        public boolean wantsPrevious() {
            return wantPrevious;
        }

        @Override
        public boolean hasBlockedCaller() {
            return nextAdmissionState != null;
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
            return new Item(first + position);
        }

        @Override
        public void onTaken(final int count) {
            inFlight.addAndGet(count);
            begun = first + count;
        }

        @Override
        public void onDecided(final int position, final OperationView view) {
            successes += take(first + position, view) ? 1 : 0;
            decidedCount++;
        }

        @Override
        public void onEnd(final @Nullable Throwable fault) {
            ended(this, decidedCount, successes, fault);
        }
    }
}
