package io.quorate.call.internal;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.slot.WaitingCaller.AdmissionState;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.OperationKind;
import io.quorate.validation.KeyText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs one operation per key with bounded concurrency, and collects a result or an error for each.
 *
 * <p><b>Threads.</b> Starts on the caller's thread. The thread that decides an operation starts the next one.
 *
 * <p><b>Guarantee.</b> Ends by the deadline. Each operation gets the time that is left; once none is left, the rest fail without being started.
 * See {@link #timeEachKey} for a batch without a deadline.
 *
 * @param <T> result of one operation
 * @param <E> entry of one key: a result or an error
 * @param <R> result of the whole batch
 */
public final class Batch<T, E, R> extends CallFuture<R> {

    private static final DecisionHandler HANDLER = (view, attachment) ->
            (attachment instanceof WaitingItem caller ? caller.item : (Batch<?, ?, ?>.Item) attachment).decided(view);

    private final Calls calls;
    private final OperationKind kind;
    private final List<byte[]> keys;
    private final List<byte[]> values;
    private final boolean wantPrevious;
    private final ResultReader<T> reader;
    private final BiFunction<@Nullable T, @Nullable QuorateException, E> entry;
    private final Function<List<E>, R> assemble;
    private final long timeoutNs;
    private volatile boolean timesEachKey;
    /** Of the batch, or of the key that began last. */
    private volatile long deadlineNs;

    /** When the present series of failed keys began; null after a success. */
    private final AtomicReference<@Nullable Long> failingSinceNs = new AtomicReference<>();
    /** The failure after which no more keys are started. */
    private volatile @Nullable QuorateException outage;

    private final AtomicReferenceArray<@Nullable E> results;
    private final AtomicLongArray tokens;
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
    /** Completes when a key is deferred. No other is started until the caller has waited for capacity. */
    private volatile CompletableFuture<@Nullable Void> stall = new CompletableFuture<>();

    /**
     * Creates a batch; {@link #start} starts it.
     *
     * @param calls starts the operations
     * @param kind get, put or delete
     * @param keys the keys
     * @param values one per key for puts, otherwise unused
     * @param wantPrevious whether writes return previous values
     * @param timeoutNs timeout of the whole batch, from now
     * @param reader creates the result of an operation
     * @param executor completes the future; null for the thread that decides the operation
     * @param entry creates the entry of one key from either a result or an error
     * @param assemble creates the batch's result from one entry per key
     */
    public Batch(
            final Calls calls,
            final OperationKind kind,
            final List<byte[]> keys,
            final List<byte[]> values,
            final boolean wantPrevious,
            final long timeoutNs,
            final ResultReader<T> reader,
            final @Nullable Executor executor,
            final BiFunction<@Nullable T, @Nullable QuorateException, E> entry,
            final Function<List<E>, R> assemble) {
        super(calls.engine(), executor, calls.faults());
        this.calls = calls;
        this.kind = kind;
        this.keys = keys;
        this.values = values;
        this.reader = reader;
        this.wantPrevious = wantPrevious;
        this.entry = entry;
        this.assemble = assemble;
        this.timeoutNs = timeoutNs;
        this.deadlineNs = calls.env().nowNs() + timeoutNs;
        this.results = new AtomicReferenceArray<>(keys.size());
        this.tokens = new AtomicLongArray(keys.size());
        this.undecided = new AtomicInteger(keys.size());
    }

    /**
     * Gives each key the whole timeout from its own start; call it before the batch starts. The batch then ends early only if keys have failed for
     * a whole timeout and none has succeeded. The first timeouts prove nothing: keys of a few lost replicas soon fill all places.
     */
    public void timeEachKey() {
        timesEachKey = true;
    }

    /** {@return this, started for a caller that awaits it by {@link BlockingCalls}} */
    public Batch<T, E, R> startBlocking() {
        nextAdmissionState = AdmissionState.FIRST;
        return start();
    }

    @Override
    void awaitCapacityAsNeeded() throws InterruptedException {
        while (awaitStall()) {
            final long bytes = (long) keys.get(begun).length + valueOf(begun).length;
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
    public Batch<T, E, R> start() {
        if (keys.isEmpty()) {
            finish();
        } else {
            pump();
        }
        return this;
    }

    @Override
    void abort() {
        aborted = true;
        for (int i = 0; i < begun; i++) {
            if (results.get(i) == null) {
                calls.engine().cancelNow(tokens.get(i));
            }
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

    /** Starts operations in a burst, so that each node gets its share in one batch. */
    private void beginAsManyAsMayBe() {
        final boolean burst = begun < keys.size() && calls.engine().beginBurst();
        bursting = burst ? Thread.currentThread() : null;
        try {
            while (begun < keys.size()
                    && inFlight.get() < calls.batchConcurrency()
                    && (nextAdmissionState != AdmissionState.DEFERRED || aborted)) {
                begin(begun);
            }
        } finally {
            bursting = null;
            if (burst) {
                calls.engine().endBurst();
            }
        }
        if (finishDue) {
            finishDue = false;
            finish();
        }
    }

    private void begin(final int index) {
        final long nowNs = calls.env().nowNs();
        if (timesEachKey) {
            deadlineNs = nowNs + timeoutNs;
        }
        final long leftNs = deadlineNs - nowNs;
        if (aborted || leftNs <= 0 || outage != null) {
            begun = index + 1;
            end(index, failed(unbegun(index)));
            return;
        }
        inFlight.incrementAndGet();
        final byte[] key = keys.get(index);
        final Item item = new Item(index);
        final AdmissionState admissionState = nextAdmissionState;
        final Object attachment = admissionState == null ? item : new WaitingItem(item, admissionState);
        try {
            tokens.set(index, calls.begin(kind, key, valueOf(index), wantPrevious, leftNs, HANDLER, attachment));
        } catch (final Throwable fault) {
            aborted = true;
            fail(fault);
        }
        if (attachment instanceof WaitingItem caller) {
            if (caller.admissionState() == AdmissionState.DEFERRED) {
                inFlight.decrementAndGet();
                nextAdmissionState = AdmissionState.DEFERRED;
                stall.complete(null);
                return;
            }
            nextAdmissionState = AdmissionState.FIRST;
        }
        begun = index + 1;
        if (aborted && results.get(index) == null) {
            calls.engine().cancel(tokens.get(index));
        }
    }

    private byte[] valueOf(final int index) {
        return kind != OperationKind.PUT ? Values.EMPTY : values.get(index);
    }

    private void end(final int index, final E result) {
        results.set(index, result);
        if (undecided.decrementAndGet() > 0) {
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
            final List<E> all = new ArrayList<>(keys.size());
            for (int i = 0; i < keys.size(); i++) {
                all.add(results.get(i));
            }
            if (isCancelRequested()) {
                fail(cancelled());
                return;
            }
            whole = assemble.apply(Collections.unmodifiableList(all));
        } catch (final Throwable fault) {
            fail(fault);
            return;
        }
        succeed(whole);
    }

    private QuorateException unbegun(final int index) {
        final String what = kind + " of key \"" + KeyText.of(keys.get(index)) + "\" was not started: ";
        if (aborted) {
            return new OperationCancelledException(what + "its batch was cancelled", ErrorDetails.TRANSIENT);
        }
        final long timeoutMs = TimeUnit.NANOSECONDS.toMillis(timeoutNs);
        final QuorateException cause = outage;
        final String why = cause == null
                ? "the " + timeoutMs + " ms deadline of its batch of " + keys.size() + " keys had passed"
                : "the keys before it had all failed for " + timeoutMs + " ms; repeat it when the cluster answers";
        return new QuorumNotMetException(
                what + why,
                QuorumNotMetException.Reason.DEADLINE,
                calls.quorumOf(kind),
                0,
                new ErrorDetails(Outcome.NOT_APPLIED, null, true, List.of(), cause));
    }

    /** An invalid key says nothing about the cluster, so only retryable errors count. */
    private void watchForOutage(final @Nullable QuorateException error) {
        if (error == null) {
            failingSinceNs.set(null);
        } else if (error.retryable()) {
            final long nowNs = calls.env().nowNs();
            final Long sinceNs = failingSinceNs.compareAndExchange(null, nowNs);
            if (sinceNs != null && nowNs - sinceNs >= timeoutNs) {
                outage = error;
            }
        }
    }

    private E succeeded(final T result) {
        succeeded.incrementAndGet();
        mayHaveApplied = true;
        return entry.apply(result, null);
    }

    private E failed(final QuorateException error) {
        if (error.outcome() == Outcome.INDETERMINATE) {
            mayHaveApplied = true;
        }
        return entry.apply(null, error);
    }

    private OperationCancelledException cancelled() {
        final Outcome outcome =
                kind != OperationKind.GET && mayHaveApplied ? Outcome.INDETERMINATE : Outcome.NOT_APPLIED;
        return new OperationCancelledException(
                "a batch of " + keys.size() + ' ' + kind + "s was cancelled when " + succeeded.get() + " had succeeded",
                new ErrorDetails(outcome, null, true, List.of(), null));
    }

    /** A key of a batch whose caller is blocked. */
    private static final class WaitingItem extends WaitingCaller {
        private final Batch<?, ?, ?>.Item item;

        WaitingItem(final Batch<?, ?, ?>.Item item, final AdmissionState admissionState) {
            this.item = item;
            admissionState(admissionState);
        }
    }

    /** One key of the batch. */
    private final class Item {

        private final int index;

        Item(final int index) {
            this.index = index;
        }

        void decided(final OperationView view) {
            inFlight.decrementAndGet();
            final E result;
            try {
                final QuorateException error = view.error();
                if (timesEachKey) {
                    watchForOutage(error);
                }
                result = error == null ? succeeded(reader.read(view)) : failed(error);
            } catch (final Throwable fault) {
                fail(fault);
                abort();
                return;
            }
            end(index, result);
            pump();
        }
    }
}
