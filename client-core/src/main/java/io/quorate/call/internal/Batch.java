package io.quorate.call.internal;

import static io.quorate.call.internal.BatchStage.Simple.CANCELLED;
import static io.quorate.call.internal.BatchStage.Simple.ENDED;
import static io.quorate.call.internal.BatchStage.Simple.RUNNING;

import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.OpenBatches;
import io.quorate.engine.internal.bulk.BulkBudget;
import io.quorate.engine.internal.bulk.BulkBudget.Portion;
import io.quorate.engine.internal.bulk.BulkBudgets;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.observe.GuardedTrace;
import io.quorate.engine.internal.observe.SlowBatch;
import io.quorate.engine.internal.observe.TraceSource;
import io.quorate.engine.internal.operation.OperationType;
import io.quorate.engine.internal.operation.WaitedTime;
import io.quorate.engine.internal.slot.WaitingCaller.AdmissionState;
import io.quorate.engine.internal.window.Progress;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.error.ErrorDetails;
import io.quorate.error.InDoubtException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs many keys as one call, and collects a result or an error for each. A closing client waits for its last key, every key has the caller's
 * trace context, and a key waits for capacity instead of being refused. {@link BatchStage} has its states. Subclasses start the keys.
 *
 * <p><b>Threads.</b> Starts on the caller's thread. The thread that decides a key starts the next ones: it <i>pumps</i>, one thread at a time.
 * The end does not depend on that thread, which user code may block.
 *
 * @param <T> result of one key
 * @param <R> result of the whole batch
 */
public abstract class Batch<T, R> extends CallFuture<R> {

    /** Keys count as hung if none has ended for this share of the timeout. */
    private static final int HUNG_SHARE = 32;

    private static final long LONGEST_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How often a batch without a blocked caller looks for capacity that other calls hold. */
    private static final long SHORTEST_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** As many as a listener may have begun ahead. A million spans would hold up the loop. */
    private static final int MAX_TRACED_SKIPS = 10_000;

    /** A batch does not repeat its reads for ever while other work keeps the link busy. */
    private static final int MOST_REPEATS_PER_KEY = 16;

    /** So few reads spend no round trip to learn the size of their values. If those are too large, the reads are repeated. */
    private static final int FEW_READS = 16;

    /** What became of an offer to start several keys as one operation. */
    enum Offer {
        TAKEN,
        DECLINED,
        NEEDS_MORE_PLACES
    }

    private enum Alarm {
        OFF,
        SET,
        DUE
    }

    final Calls calls;
    final OperationKind kind;
    final BatchEntries<T, R> entries;

    private final BatchTimeout timeout;
    private final OpenBatches batches;
    private final BatchWindow window;
    private final BatchTurns turns;
    /** The keys whose reads have timed out on a busy link. */
    private final Queue<Integer> repeated = new ConcurrentLinkedQueue<>();

    private final AtomicInteger repeats = new AtomicInteger();
    private final Progress progress = new Progress();
    private final SlowBatch slow;
    private final long batchCalledNs;
    private final OpenOperations open = new OpenOperations();
    private final AtomicReference<BatchStage> stage = new AtomicReference<>(RUNNING);
    private final AtomicInteger pumps = new AtomicInteger();
    private final AtomicInteger undecided;
    private final AtomicInteger succeeded = new AtomicInteger();
    private volatile boolean mayHaveApplied;
    private volatile Alarm alarm = Alarm.OFF;

    /** Cleared at the end, so that an alarm keeps no results in memory. */
    private final AtomicReference<@Nullable Batch<T, R>> alarmTarget = new AtomicReference<>(this);

    /** Of the batch, or of the key that began last. */
    private volatile long deadlineNs;

    /** When the present series of failed keys began; null after a success. */
    private final AtomicReference<@Nullable Long> failingSinceNs = new AtomicReference<>();

    // Set before the first key starts.
    private boolean isAccepted;
    private boolean isSmall;
    private AdmissionState firstAdmission = AdmissionState.FIRST;
    private TraceSource traces = TraceSource.NONE;
    private @Nullable BlockedCaller caller;

    // Only for the thread that pumps.
    private final BatchOrder order;
    private @Nullable BatchErrors errors;
    private boolean isAdmitted;
    private int tracedSkips;
    private int lateRefusals;
    private boolean awaitsTurn;
    private boolean hasWaitedForTurn;

    Batch(
            final Calls calls,
            final OperationKind kind,
            final String operation,
            final BatchEntries<T, R> entries,
            final BatchTimeout timeout,
            final @Nullable Executor executor) {
        super(calls.engine(), executor, calls.faults());
        this.calls = calls;
        this.kind = kind;
        this.entries = entries;
        this.timeout = timeout;
        this.batches = calls.engine().batches();
        this.window = new BatchWindow(
                calls.batchConcurrency(),
                calls.gate().maxOperations(),
                calls.gate().maxBytes());
        final BulkBudgets budgets = calls.engine().budgets();
        this.turns = new BatchTurns(
                onlyReads() ? budgets.reads() : budgets.writes(),
                entries,
                calls.engine().replication().ring().replicationFactor(),
                OperationType.of(kind).isPhase() ? BulkBudget.ATOMIC_OVERHEAD_BYTES : BulkBudget.KEY_OVERHEAD_BYTES,
                timeout.ns(),
                this::pump);
        this.order = new BatchOrder(entries.size());
        this.slow = new SlowBatch(operation, entries.size());
        this.batchCalledNs = calls.env().nowNs();
        this.deadlineNs = batchCalledNs + timeout.ns();
        this.undecided = new AtomicInteger(entries.size());
    }

    /** Creates the operation of one key. */
    abstract Single newSingle(int index);

    /** Offers the keys from an index on. If it takes some, it calls {@link #onTaken}. */
    Offer offer(final int index, final int places, final int freePlaces, final int mostKeys, final long leftNs) {
        return Offer.DECLINED;
    }

    /** Whether it spends a round trip to learn the size of its replies, which its caller does not think of. */
    abstract boolean beginsNarrow();

    /** Whether the replies bring values whose size its requests say nothing of. */
    abstract boolean bringsUnknownValues();

    /** What the reply to a key may have. A put probably replaces a value that is like its own. */
    private long expectedReplyBytes() {
        final long bytes = bringsUnknownValues() ? turns.budget.replyBytes() : 0;
        return onlyReads() && entries.size() <= FEW_READS ? Math.max(0, bytes) : bytes;
    }

    /** The pumping thread has started all that it may. */
    void afterStarts() {}

    /** {@return this, started for a caller that awaits it by {@link BlockingCalls}} */
    public final Batch<T, R> startBlocking() {
        caller = new BlockedCaller();
        return start();
    }

    /** {@return this, started} */
    public final Batch<T, R> start() {
        traces = calls.engine().traceBatch(kind, entries.size());
        if (beginsNarrow()) {
            window.beginNarrow();
        }
        isSmall = turns.isSmall(expectedReplyBytes());
        isAccepted = batches.tryEnter();
        if (entries.size() == 0) {
            finish();
            return this;
        }
        if (caller != null) {
            caller.awaitPermits();
        } else if (entries.size() <= calls.batchConcurrency() && calls.gate().refusesBatch(entries.size())) {
            firstAdmission = AdmissionState.REFUSED;
        } else if (!isSmall && turns.budget.backlogBytes().get() > calls.gate().maxBytes()) {
            refuseForBacklog();
            return this;
        }
        pump();
        return this;
    }

    /** Nothing else limits the futures that wait for their turn. */
    private void refuseForBacklog() {
        final OverloadedException error = new OverloadedException(
                "a batch was not started, since those that wait for the link have more than max-in-flight-bytes: start fewer at once, or use blocking calls",
                ErrorDetails.TRANSIENT);
        while (!order.isEmpty()) {
            skip(order.peek(), error);
        }
    }

    @Override
    final void awaitCapacityAsNeeded() throws InterruptedException {
        Objects.requireNonNull(caller).serveStalls();
    }

    @Override
    final void abort() {
        stage.updateAndGet(now -> now == ENDED ? ENDED : CANCELLED);
        open.toList().forEach(OpenOperations.Operation::cancel);
        if (entries.shared() != null && tryEnd()) {
            fail(cancelled());
        }
        pump();
    }

    // ---- starting keys

    /** Starts as many keys as allowed. If another thread is already doing that, leaves the work to it, which also prevents recursion. */
    private void pump() {
        if (pumps.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            try {
                beginAsManyAsMayBe();
            } catch (final Throwable fault) {
                failAsAWhole(fault);
            }
            seen = pumps.addAndGet(-seen);
        } while (seen != 0);
    }

    private void beginAsManyAsMayBe() {
        if (alarm == Alarm.DUE) {
            alarm = Alarm.OFF;
            if (order.isInOrder() && stage.get() == RUNNING) {
                window.setAsideIfHung(outlook());
            }
        }
        if (entries.size() > calls.batchConcurrency()) {
            // Further keys would use up their timeouts in the client.
            window.limitTo(calls.engine().keysUnderOverload(kind, window.sizeClass()));
        }
        if (!isSmall && !order.isEmpty()) {
            turns.budget.limitTo(calls.engine()
                    .keysUnderOverload(
                            kind, SizeClass.of(Math.max(entries.length(order.peek()), expectedReplyBytes()))));
        }
        for (Integer index = repeated.poll(); index != null; index = repeated.poll()) {
            order.repeat(index);
            isSmall = false;
        }
        try {
            boolean mayContinue = true;
            while (mayContinue && !order.isEmpty()) {
                mayContinue = beginNext(order.peek(), Objects.requireNonNull(stage.get()));
            }
        } finally {
            afterStarts();
        }
        if (!order.isEmpty() && alarm == Alarm.OFF && stage.get() != ENDED) {
            setAlarm();
        }
    }

    private BatchWindow.Outlook outlook() {
        if (postponesKeys()) {
            return BatchWindow.Outlook.NEXT_KEYS_ARE_HEALTHY;
        }
        return calls.engine().mayLackQuorum(calls.quorumOf(kind))
                ? BatchWindow.Outlook.NODES_ARE_OUT
                : BatchWindow.Outlook.UNKNOWN;
    }

    private void setAlarm() {
        final boolean awaitsOthers = caller == null && window.isEmpty() && !awaitsTurn;
        final long hungNs = Math.max(SHORTEST_CHECK_NS, Math.min(LONGEST_CHECK_NS, timeout.ns() / HUNG_SHARE));
        final long nowNs = calls.env().nowNs();
        // Keys that still wait must fail at the deadline of the whole batch.
        final long leftNs = timeout.isPerKey() || deadlineNs - nowNs <= 0 ? Long.MAX_VALUE : deadlineNs - nowNs;
        alarm = Alarm.SET;
        final AtomicReference<@Nullable Batch<T, R>> target = alarmTarget;
        if (!batches.trySchedule(
                nowNs + Math.min(leftNs, awaitsOthers ? SHORTEST_CHECK_NS : hungNs), () -> ring(target.get()))) {
            // The client has just closed, and now refuses the keys.
            pump();
        }
    }

    private static void ring(final @Nullable Batch<?, ?> batch) {
        if (batch != null) {
            batch.alarm = Alarm.DUE;
            batch.pump();
        }
    }

    /** Returns false if the key has to wait. */
    private boolean beginNext(final int index, final BatchStage now) {
        awaitsTurn = false;
        try {
            return beginInTurn(index, now);
        } finally {
            if (!awaitsTurn) {
                turns.withdraw();
            }
        }
    }

    private boolean beginInTurn(final int index, final BatchStage now) {
        final int freePlaces = window.freePlaces();
        if (now == ENDED) {
            // Only a fault ends a batch that has keys left.
            drop(errors().notStarted(Values.EMPTY, CANCELLED));
            return true;
        }
        if ((now.startsKeys() && freePlaces <= 0) || (now instanceof BatchStage.Stalled && caller != null)) {
            return false;
        }
        final long nowNs = calls.env().nowNs();
        if (now == RUNNING && hasWaitedInVain(nowNs)) {
            stage.compareAndSet(now, new BatchStage.Outage(null));
            return true;
        }
        if (timeout.isPerKey() && (index > 0 || !order.isInOrder() || hasWaitedForTurn)) {
            deadlineNs = nowNs + timeout.ns();
        }
        final long leftNs = isRefusedToTheEnd(now) && lateRefusals++ < BatchErrors.MAX_OWN_ERRORS
                ? 1
                : now.startsKeys() ? deadlineNs - nowNs : 0;
        // What a caller has got by waiting for capacity is for one key.
        final boolean isFreeToChoose =
                leftNs > 0 && now == RUNNING && order.isInOrder() && firstAdmission != AdmissionState.REFUSED;
        final boolean mayPostpone = isFreeToChoose && postponesKeys();
        final int mostKeys = leftNs > 0 && needsTurn(now)
                ? turns.await(index, isFreeToChoose && sharesOperations() ? freePlaces : 1, expectedReplyBytes())
                : Integer.MAX_VALUE;
        if (mostKeys == 0) {
            awaitsTurn = true;
            hasWaitedForTurn = true;
            return false;
        }
        final Offer offer = isFreeToChoose && !mayPostpone
                ? offer(index, window.places(), freePlaces, mostKeys, leftNs)
                : Offer.DECLINED;
        if (offer != Offer.DECLINED) {
            return offer == Offer.TAKEN;
        }

        final byte[] key;
        final byte[] value;
        try {
            key = entries.key(index);
            value = leftNs <= 0 ? Values.EMPTY : entries.value(index);
        } catch (final ValidationException invalid) {
            calls.engine().metrics().increment(Counter.FAILED_VALIDATION);
            skip(index, invalid);
            return true;
        }
        if (leftNs <= 0) {
            skip(index, errors().notStarted(key, now));
        } else if (mayPostpone && calls.engine().lacksQuorum(key, calls.quorumOf(kind))) {
            order.postpone();
        } else {
            return tryBeginOrJoin(index, key, value, leftNs, now);
        }
        return true;
    }

    /** If all who have waited for so long started at once, the nodes would never catch up. */
    private boolean hasWaitedInVain(final long nowNs) {
        return hasWaitedForTurn
                && !isAdmitted
                && nowNs - batchCalledNs > timeout.ns()
                && turns.budget.hasServedNobodyFor(timeout.ns())
                && !calls.engine().mayHaveQuorum(calls.quorumOf(kind));
    }

    /** If no key has a quorum, none is held up by the others. The nodes may then only be overloaded, and more keys would keep them so. */
    private boolean lackOnlySomeKeysAQuorum() {
        final int quorum = calls.quorumOf(kind);
        return calls.engine().mayLackQuorum(quorum)
                && calls.engine().mayHaveQuorum(quorum)
                && !turns.budget.isClogged();
    }

    /** Keys without a quorum would hold the budget until they time out. A caller that has waited for capacity holds that. */
    private boolean needsTurn(final BatchStage now) {
        final boolean needs = now == RUNNING
                && firstAdmission != AdmissionState.REFUSED
                && !isSmall
                && isAccepted
                && !batches.isClosed()
                && !lackOnlySomeKeysAQuorum();
        if (!needs) {
            turns.withdraw();
        }
        return needs;
    }

    /** Whether {@link #offer} may take keys. */
    boolean sharesOperations() {
        return false;
    }

    /** The wait for capacity has used up the call's time. The engine then refuses the next keys, since its error names the cause. */
    private boolean isRefusedToTheEnd(final BatchStage now) {
        return !timeout.isPerKey()
                && now instanceof BatchStage.Resumed resumed
                && resumed.admission() == AdmissionState.GAVE_UP;
    }

    /** Reads without a healthy quorum go last, so that they hold up no others. Writes keep their order, since a list may repeat a key. */
    private boolean postponesKeys() {
        return onlyReads()
                && entries.size() > calls.batchConcurrency()
                && calls.engine().mayLackQuorum(calls.quorumOf(kind));
    }

    private boolean tryBeginOrJoin(
            final int index, final byte[] key, final byte[] value, final long leftNs, final BatchStage now) {
        final SharedGets shared = entries.shared();
        if (shared != null && !shared.tryClaim(index)) {
            return tryBegin(new Joined(index, shared), key, value, leftNs, now);
        }
        final boolean hasBegun = tryBegin(newSingle(index), key, value, leftNs, now);
        if (!hasBegun && shared != null) {
            shared.release(index);
        }
        return hasBegun;
    }

    final @Nullable ReadObserver observerOfKey(final int index) {
        final SharedGets shared = entries.shared();
        return shared == null ? null : shared.observerOf(index);
    }

    private boolean tryBegin(
            final Single single, final byte[] key, final byte[] value, final long leftNs, final BatchStage now) {
        final boolean hasOwnKeys = !window.isEmpty();
        single.admissionState(now instanceof BatchStage.Resumed resumed ? resumed.admission() : firstAdmission);
        single.bytes = (long) key.length + value.length;
        single.lastNumber = window.enter(1, single.bytes);
        single.portion = startPortion(single.index, 1);
        single.beginOrFreeTurn(key, value, leftNs);
        if (single.admissionState() != AdmissionState.DEFERRED) {
            isAdmitted = true;
        } else if (!mayWait(now)) {
            single.admissionState(AdmissionState.GAVE_UP);
            single.beginOrFreeTurn(key, value, leftNs);
        }
        if (single.admissionState() != AdmissionState.DEFERRED) {
            order.remove(1);
            stage.compareAndSet(now, isRefusedToTheEnd(now) ? now : RUNNING);
            single.onStarted();
            return true;
        }
        window.withdraw(single.bytes);
        single.endPortion(1);
        if (!(now instanceof BatchStage.Stalled stalled) || stalled.isBehindOwnKeys()) {
            stage.compareAndSet(now, new BatchStage.Stalled(single.bytes, deadlineNs, hasOwnKeys));
        }
        if (caller != null) {
            caller.wake();
        }
        return false;
    }

    /** A full client refuses a new future, but not the rest of a batch that it has admitted. */
    private boolean mayWait(final BatchStage now) {
        final boolean isOverdue = now instanceof BatchStage.Stalled stalled
                && !stalled.isBehindOwnKeys()
                && calls.env().nowNs() - stalled.untilNs() >= 0;
        return caller != null || (isAdmitted && !isOverdue);
    }

    /** The engine has taken the next keys as one operation. Returns the first one's number in the window. */
    final int onTaken(final Member member, final int count) {
        member.portion = startPortion(order.peek(), count);
        isAdmitted = true;
        order.remove(count);
        return window.enter(count, 0);
    }

    /** The values of a batch that seems small may have grown. */
    private @Nullable Portion startPortion(final int index, final int keys) {
        return turns.start(index, keys, expectedReplyBytes(), isSmall && repeatsKeys());
    }

    private void skip(final int index, final QuorateException error) {
        drop(error);
        entries.failed(index, error);
        countEnds(1);
    }

    /** Takes the next key, and ends its trace. */
    private void drop(final QuorateException error) {
        order.remove(1);
        final GuardedTrace trace = tracedSkips++ < MAX_TRACED_SKIPS ? traces.beginTrace() : null;
        if (trace != null) {
            trace.onEnd(error);
        }
    }

    private BatchErrors errors() {
        if (errors == null) {
            errors = new BatchErrors(kind, entries.size(), timeout.ns(), calls.quorumOf(kind));
        }
        return errors;
    }

    // ---- results

    final void keyFailed(final Member member, final int index, final QuorateException ofOperation) {
        if (BulkBudget.mayBeTimeout(ofOperation)
                && member.wasLinkBusy(index)
                && ofOperation.retryable()
                && mayRepeatKey()) {
            member.repeatedCount++;
            repeated.add(index);
            return;
        }
        final QuorateException error =
                WaitedTime.restate(ofOperation, calls.env().nowNs() - member.calledNs);
        if (error.outcome() == Outcome.INDETERMINATE) {
            mayHaveApplied = true;
        }
        // An invalid key says nothing about the cluster.
        if (timeout.isPerKey() && (error.retryable() || error instanceof InDoubtException)) {
            final long nowNs = calls.env().nowNs();
            final Long sinceNs = failingSinceNs.compareAndExchange(null, nowNs);
            if (sinceNs != null && nowNs - sinceNs >= timeout.ns()) {
                stage.updateAndGet(now -> now.startsKeys() ? new BatchStage.Outage(error) : now);
            }
        }
        entries.failed(index, error);
    }

    /** Writes keep their order, and the get of a near cache may have been joined by other calls. */
    private boolean repeatsKeys() {
        return onlyReads() && timeout.isPerKey() && entries.shared() == null && entries.size() > 1;
    }

    private boolean mayRepeatKey() {
        return repeatsKeys() && repeats.incrementAndGet() / MOST_REPEATS_PER_KEY < entries.size();
    }

    private void countEnds(final int keyCount) {
        if (caller != null) {
            caller.returnPermits(keyCount);
        }
        if (undecided.addAndGet(-keyCount) == 0) {
            finish();
        }
    }

    /** Every key has its result. */
    void finish() {
        if (!tryEnd()) {
            return;
        }
        final long latencyNs = calls.env().nowNs() - batchCalledNs;
        answer();
        calls.engine().reportBatch(kind, slow, latencyNs, succeeded.get() < entries.size());
    }

    private void answer() {
        final R whole;
        try {
            if (isCancelRequested()) {
                fail(cancelled());
                return;
            }
            whole = entries.result();
            if (!onlyReads()) {
                entries.checkWrites();
            }
        } catch (final Throwable fault) {
            fail(fault);
            return;
        }
        succeed(whole);
    }

    private void failAsAWhole(final Throwable fault) {
        if (tryEnd()) {
            fail(fault);
            abort();
        }
        final SharedGets shared = entries.shared();
        if (shared != null) {
            shared.failClaims(fault);
        }
    }

    private boolean tryEnd() {
        final boolean isFirst = stage.getAndSet(ENDED) != ENDED;
        alarmTarget.set(null);
        if (isFirst && isAccepted) {
            batches.leave();
        }
        return isFirst;
    }

    @Override
    final boolean onlyReads() {
        return kind == OperationKind.GET || kind == OperationKind.ATOMIC_GET;
    }

    private OperationCancelledException cancelled() {
        final boolean isInDoubt = !onlyReads() && (mayHaveApplied || succeeded.get() > 0);
        return new OperationCancelledException(
                "a batch of " + entries.size() + ' ' + kind + "s was cancelled when " + succeeded.get()
                        + " had succeeded",
                new ErrorDetails(
                        isInDoubt ? Outcome.INDETERMINATE : Outcome.NOT_APPLIED,
                        null,
                        !isInDoubt || isSafeToRepeat(),
                        List.of(),
                        null));
    }

    /** An operation of the batch, as the engine sees it. */
    abstract class Member extends OpenOperations.Operation implements TraceSource {

        /** In the {@link BatchWindow}. */
        int lastNumber;

        /** When its timeout began: with the batch, unless each key has its own. */
        long calledNs = deadlineNs - timeout.ns();

        long bytes;

        /** Null if its keys have needed no turn. */
        @Nullable
        Portion portion;

        private int repeatedCount;

        // Of the keys that have succeeded, and have not been reported yet.
        private int replyCount;
        private long replyBytes;
        private long carriedBytes;

        /** A key has succeeded, with a value of so many bytes in its reply. */
        final void onReply(final int index, final int valueBytes) {
            replyCount++;
            replyBytes += valueBytes;
            carriedBytes += portion == null ? 0 : Math.max(entries.length(index), valueBytes);
            if (valueBytes > Chunk.MAX_ENTRY_BYTES) {
                // Other keys of its chunk may time out before that ends.
                reportReplies();
            }
        }

        private void reportReplies() {
            if (replyCount > 0) {
                window.onReplies(replyCount, replyBytes);
                if (bringsUnknownValues()) {
                    turns.budget.noteReplies(replyCount, replyBytes);
                }
                if (portion != null) {
                    portion.onCarried(turns.bytesOf(replyCount, carriedBytes));
                }
                replyCount = 0;
                replyBytes = 0;
                carriedBytes = 0;
            }
        }

        final void endPortion(final int keyCount) {
            if (portion != null) {
                portion.end(keyCount);
            }
        }

        private boolean wasLinkBusy(final int index) {
            reportReplies();
            return portion != null
                    && calls.engine().hearsQuorum(calls.quorumOf(kind))
                    && portion.onFailure(turns.bytesOf(index, 1, expectedReplyBytes()));
        }

        @Override
        public final boolean hasBlockedCaller() {
            return caller != null;
        }

        @Override
        public final SlowBatch slowBatch() {
            return slow;
        }

        @Override
        public final Progress progress() {
            return progress;
        }

        @Override
        public final boolean mayStartWhileClosing() {
            return isAccepted && !batches.isClosed();
        }

        @Override
        public final @Nullable GuardedTrace beginTrace() {
            return traces.beginTrace();
        }

        /** As {@link #cancel}, from within the engine's start of it. */
        void cancelAtStart() {
            cancel();
        }

        /** From now on it can be cancelled. */
        final void onStarted() {
            final SharedGets shared = entries.shared();
            final boolean isOwn = shared == null || !shared.mayBeJoined();
            if (isOwn && open.add(this) && (stage.get() == CANCELLED || stage.get() == ENDED)) {
                cancelAtStart();
            }
        }

        /** After its keys have stored their results. A fault has kept some from that. */
        final void onEnded(final int keyCount, final int successes, final @Nullable Throwable fault) {
            open.remove(this);
            reportReplies();
            endPortion(fault == null ? keyCount : Integer.MAX_VALUE);
            if (fault != null) {
                failAsAWhole(fault);
                return;
            }
            if (successes > 0) {
                progress.noteBegun();
                succeeded.addAndGet(successes);
                failingSinceNs.set(null);
            }
            if (keyCount > 0) {
                window.leave(lastNumber, keyCount, bytes, successes > 0);
                if (keyCount > repeatedCount) {
                    countEnds(keyCount - repeatedCount);
                }
                pump();
            }
        }
    }

    /** A key with an operation of its own. */
    abstract class Single extends Member {
        final int index;

        Single(final int index) {
            this.index = index;
        }

        @Override
        public final @Nullable ReadObserver observer() {
            return observerOfKey(index);
        }

        /** The engine starts, refuses or defers it. */
        abstract void begin(byte[] key, byte[] value, long leftNs);

        private void beginOrFreeTurn(final byte[] key, final byte[] value, final long leftNs) {
            try {
                begin(key, value, leftNs);
            } catch (final Throwable fault) {
                endPortion(1);
                throw fault;
            }
        }
    }

    /** A key that waits for the get of another call. */
    private final class Joined extends Single {
        private final SharedGets shared;

        Joined(final int index, final SharedGets shared) {
            super(index);
            this.shared = shared;
        }

        @Override
        void begin(final byte[] key, final byte[] value, final long leftNs) {
            final GuardedTrace trace = beginTrace();
            shared.join(index, error -> {
                final QuorateException failure = error instanceof QuorateException known ? known : null;
                if (trace != null) {
                    trace.onEnd(failure);
                }
                if (failure != null) {
                    keyFailed(this, index, failure);
                }
                onEnded(1, error == null ? 1 : 0, failure == null ? error : null);
            });
        }
    }

    /** The thread of a blocking call. It queues for capacity on behalf of the keys, as for a single call. */
    private final class BlockedCaller {

        /** What it has taken from the {@link Pacing}. */
        private final AtomicInteger permits = new AtomicInteger();

        private volatile CompletableFuture<@Nullable Void> stall = new CompletableFuture<>();

        void awaitPermits() {
            // A longer batch would keep its permits for too long.
            if (entries.size() > 1 && entries.size() <= calls.batchConcurrency()) {
                try {
                    permits.set(calls.pacing().awaitBatch(entries.size(), timeout.ns()));
                    slow.noteWait(calls.env().nowNs() - batchCalledNs);
                } catch (final InterruptedException e) {
                    Thread.currentThread().interrupt();
                    stage.set(CANCELLED);
                }
            }
        }

        void returnPermits(final int count) {
            if (permits.get() > 0) {
                calls.pacing().endBatch(Math.max(0, Math.min(count, permits.getAndAdd(-count))));
            }
        }

        void wake() {
            stall.complete(null);
        }

        void serveStalls() throws InterruptedException {
            try {
                while (awaitStall()) {
                    stall = new CompletableFuture<>();
                    if (stage.get() instanceof BatchStage.Stalled stalled) {
                        resume(stalled);
                    }
                }
            } finally {
                returnPermits(entries.size());
            }
        }

        private void resume(final BatchStage.Stalled stalled) throws InterruptedException {
            final long stalledNs = calls.env().nowNs();
            final AdmissionState admission = calls.gate().await(stalled.bytes(), stalled.untilNs());
            if (!stalled.isBehindOwnKeys()) {
                slow.noteWait(calls.env().nowNs() - stalledNs);
            }
            try {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                final boolean triesAgain = admission == AdmissionState.GAVE_UP && stalled.isBehindOwnKeys();
                stage.compareAndSet(stalled, triesAgain ? RUNNING : new BatchStage.Resumed(admission));
                pump();
            } finally {
                calls.gate().release(admission, stalled.bytes());
            }
        }

        /** Returns false at the end of the batch, or once it is overdue. */
        private boolean awaitStall() throws InterruptedException {
            final CompletableFuture<Object> event = anyOf(Batch.this, stall);
            while (true) {
                final long untilNs = deadlineNs;
                try {
                    Margin.get(event, untilNs - calls.env().nowNs(), BlockingCalls.MARGIN_NS);
                    return !isDone();
                } catch (final ExecutionException e) {
                    return false;
                } catch (final TimeoutException e) {
                    if (untilNs == deadlineNs) {
                        return false;
                    }
                }
            }
        }
    }
}
