package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.BackgroundCalls;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.limit.Limiters;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.operation.Admission;
import io.quorate.engine.internal.operation.OperationAccounting;
import io.quorate.engine.internal.operation.OperationType;
import io.quorate.engine.internal.operation.PhaseStart;
import io.quorate.engine.internal.operation.Stamps;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.ClientPressure;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.error.ErrorDetails;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.ring.internal.CellNames;
import io.quorate.thread.internal.Ownership;
import io.quorate.thread.internal.SparePools;
import io.quorate.time.Env;
import io.quorate.transport.internal.fields.LeaseShape;
import io.quorate.validation.KeyValuePolicy;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a client's operations on atomic keys.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. <b>Guarantee.</b> Every operation ends once, by its deadline plus the
 * delay of a timer wake-up.
 */
public final class AtomicEngine {

    private final KeyValuePolicy policy;
    private final Env env;
    private final AtomicBoolean running;
    private final AdmissionGate gate;
    private final LongConsumer onTimeout;
    private final OperationAccounting accounting;
    private final ClientMetrics metrics;
    private final GuardedListener listener;
    private final Stamps stamps;
    private final Feeds feeds;
    private final ClientPressure pressure;
    private final KeyDrivers drivers;
    private final IdleBlocks idleBlocks;
    private final AtomicReference<@Nullable Limiters> limiters = new AtomicReference<>();

    private final OpenWork work = new OpenWork();
    private final BackgroundCalls background = new BackgroundCalls();

    /** {@code onTimeout} is told the timeout of each operation. */
    public AtomicEngine(
            final KeyValuePolicy policy,
            final Env env,
            final AtomicBoolean running,
            final AdmissionGate gate,
            final LongConsumer onTimeout,
            final PhaseStart phases,
            final AdaptiveLimit.Settings settings,
            final ClientPressure pressure,
            final Stamps stamps,
            final Shards shards,
            final Feeds feeds,
            final OperationAccounting accounting,
            final ClientMetrics metrics,
            final GuardedListener listener) {
        this.policy = policy;
        this.env = env;
        this.running = running;
        this.gate = gate;
        this.onTimeout = onTimeout;
        this.accounting = accounting;
        this.metrics = metrics;
        this.listener = listener;
        this.stamps = stamps;
        this.feeds = feeds;
        this.pressure = pressure;
        final BallotSource ballots = new BallotSource(env, stamps);
        this.drivers = new KeyDrivers(
                env,
                phases,
                settings,
                ballots,
                mailbox -> new Answers(env, mailbox, gate, ballots, accounting, listener),
                shards,
                metrics,
                accounting.slowCalls(),
                fault -> listener.onFault("an atomic key", fault));
        this.idleBlocks = new IdleBlocks(this, drivers);
    }

    /** Wraps a change that runs user code, for one operation. */
    public Change guarded(final Change change) {
        return guarded(change, UnaryOperator.identity(), null);
    }

    /** The same behind a condition of the client's own. {@code caller} is the thread of a blocking call, which may run the change. */
    public Change guarded(final Change change, final UnaryOperator<Change> condition, final @Nullable Executor caller) {
        return new UserChange(change, condition, drivers, caller);
    }

    /** What the client's rate limiters know. It is made for the first one. */
    public Limiters limiters() {
        if (limiters.get() == null) {
            limiters.compareAndSet(null, new Limiters(env));
        }
        return Objects.requireNonNull(limiters.get());
    }

    public KeyValuePolicy policy() {
        return policy;
    }

    public IdleBlocks idleBlocks() {
        return idleBlocks;
    }

    /** The limit of the rounds in flight. */
    public AdaptiveLimit limit(final SizeClass size) {
        return drivers.windows.of(size).limit;
    }

    ClientPressure pressure() {
        return pressure;
    }

    Feeds feeds() {
        return feeds;
    }

    /** Throws what a get of this key, plain or atomic, would fail with before it is sent. */
    public void checkKey(final byte[] key) {
        final QuorateException refusal = refusalOf(key, null, null);
        if (refusal != null) {
            throw refusal;
        }
    }

    /** Runs tasks that complete users' futures. If one blocks, the watchdog runs the others. */
    public void complete(final List<Runnable> tasks) {
        drivers.mailbox.post(
                () -> tasks.forEach(task -> drivers.mailbox.tell(null, Mailbox.TaskKind.CONTINUATION, task)));
    }

    /** Runs user code that belongs to a call which has ended. Any thread may ask, and never runs the code of other callers for it. */
    public void report(final Object call, final Runnable task) {
        drivers.mailbox.postAsCaller(call, () -> drivers.mailbox.tell(null, Mailbox.TaskKind.CONTINUATION, task));
    }

    /**
     * Starts an operation.
     *
     * @param key the key, which must never change
     * @param value what the change writes, if that is known: it is checked and counted before anything is sent
     */
    public AtomicCall change(
            final byte[] key,
            final byte @Nullable [] value,
            final Change change,
            final long timeoutNs,
            final AtomicCall.Handler handler) {
        final QuorateException refusal =
                change.kind() == Change.Kind.GET ? refusalOf(key, value, handler) : refusalOfWrite(key, value, handler);
        return begin(
                key,
                value,
                change,
                timeoutNs,
                handler,
                refusal == null && value != null && change.kind().isSet() ? LeaseGuard.refusalOf(key, value) : refusal);
    }

    /** Starts an operation on a key of the library's own, to which the user's policy does not apply. */
    public AtomicCall beginUnchecked(
            final byte[] key, final Change change, final long timeoutNs, final AtomicCall.Handler handler) {
        // Others wait for an urgent one, so it may still begin while the client drains.
        return begin(
                key,
                null,
                change,
                timeoutNs,
                handler,
                running.get() || handler.isUrgent() ? null : AtomicErrors.closed());
    }

    /** Takes the blocks of all rate limiters, to give them back. {@code timeoutNs} is for each key. */
    public PermitReturns returnPermits(final long timeoutNs) {
        final Limiters made = limiters.get();
        return new PermitReturns(this, made == null ? null : made.allowances(), gate.maxOperations(), timeoutNs);
    }

    /** Starts a return of permits, which the close itself makes too. */
    void beginWhileClosing(
            final byte[] key, final Change change, final long timeoutNs, final AtomicCall.Handler handler) {
        begin(key, null, change, timeoutNs, handler, null);
    }

    /** Prepares a wait for a lease. Throws if the policy refuses the name, or the holder's value. */
    public LeaseWaiter newWaiter(final byte[] key, final LeaseWaiter.Request request) {
        final UUID id = new UUID(stamps.clock().writerId(), env.random());
        final LeaseValue detailed = new LeaseValue(id, request.text(), true);
        final byte[] longest = detailed.encode(env.wallMs(), Long.MAX_VALUE);
        final boolean fits = longest.length <= LeaseShape.MAX_BYTES && invalid(longest) == null;
        final LeaseValue value = fits ? detailed : new LeaseValue(id, request.text(), false);
        final QuorateException refusal = work.refusesWaits()
                ? AtomicErrors.closed()
                : refusalOfWrite(key, fits ? longest : value.encode(0, Long.MAX_VALUE), null);
        if (refusal != null) {
            accounting.refused(OperationType.ATOMIC_GET, ErrorKeys.attach(refusal, key), null);
            throw refusal;
        }
        return new LeaseWaiter(
                new LeaseCalls(this, drivers, request.timeoutNs()),
                drivers.waiters,
                key,
                value,
                request,
                work.isOnThread());
    }

    private AtomicCall begin(
            final byte[] key,
            final byte @Nullable [] value,
            final Change change,
            final long timeoutNs,
            final AtomicCall.Handler handler,
            final @Nullable QuorateException refusal) {
        final OperationKind kind =
                change.kind() == Change.Kind.GET ? OperationKind.ATOMIC_GET : OperationKind.ATOMIC_WRITE;
        final long bytes = (long) key.length + (value == null ? 0 : value.length);
        final AtomicCall call = new AtomicCall(kind, key, bytes, change, env.nowNs(), timeoutNs, handler, drivers);
        QuorateException error = refusal == null ? null : ErrorKeys.attach(refusal, key);
        if (error == null && !WaitingCaller.isBlocked(handler.caller()) && drivers.mailbox.isCongested()) {
            if (WaitingCaller.tryDefer(handler.caller())) {
                return call;
            }
            error = AtomicErrors.congested();
        }
        final boolean isOpen = gate.isOpen();
        if (error == null && !(isOpen && gate.enter(bytes, handler.caller()))) {
            if (WaitingCaller.tryDefer(handler.caller())) {
                return call;
            }
            error = gate.refusal(handler.caller(), isOpen);
        }
        final Object lease = handler.lease();
        if (error != null) {
            final QuorateException refused = error;
            if (lease == null) {
                accounting.refused(OperationType.of(kind), refused, handler);
            } else {
                drivers.mailbox.tell(
                        lease,
                        Mailbox.TaskKind.EVENT,
                        () -> accounting.refused(OperationType.of(kind), refused, handler));
            }
            handler.onError(error);
            return call;
        }
        onTimeout.accept(timeoutNs);
        metrics.increment(kind == OperationKind.ATOMIC_GET ? Counter.ATOMIC_GETS : Counter.ATOMIC_WRITES);
        call.origin = lease == null ? drivers.mailbox.originOf(call) : lease;
        if (change instanceof UserChange function) {
            function.belongTo(call);
        }
        if (lease == null) {
            call.trace = listener.onStart(kind, handler);
        } else if (listener.hearsReplies()) {
            drivers.mailbox.tell(
                    call.origin, Mailbox.TaskKind.EVENT, () -> call.trace = listener.onStart(kind, handler));
        }
        drivers.mailbox.postAsCaller(call.origin, call);
        return call;
    }

    /** A write to the cell of a transactional key could undo a part of a commit. */
    private @Nullable QuorateException refusalOfWrite(
            final byte[] key, final byte @Nullable [] value, final @Nullable Object caller) {
        return CellNames.isCell(key) ? AtomicErrors.cellName() : refusalOf(key, value, caller);
    }

    private @Nullable QuorateException refusalOf(
            final byte[] key, final byte @Nullable [] value, final @Nullable Object caller) {
        final String problem = policy.validateKey(key, 0, key.length);
        if (problem != null) {
            return new ValidationException(problem, ErrorDetails.PERMANENT);
        }
        QuorateException error = value == null ? null : invalid(value);
        if (error == null) {
            error = Admission.reserved(key, 0, key.length);
        }
        return error != null || running.get() || WaitingCaller.isDraining(caller) ? error : AtomicErrors.closed();
    }

    /** The error of a value that the client's policy refuses, or null. */
    public @Nullable QuorateException invalid(final byte[] value) {
        final String problem = policy.validateValue(value, 0, value.length);
        return problem == null ? null : new ValidationException(problem, ErrorDetails.PERMANENT);
    }

    /** Fails an operation as cancelled, unless it has ended. */
    public void cancel(final AtomicCall call) {
        drivers.mailbox.postAsCaller(call.origin, () -> {
            if (call.driver != null) {
                call.driver.abandon(call, AtomicErrors.cancelled(call));
            } else {
                drivers.windows.fail(call, AtomicErrors.cancelled(call));
            }
        });
    }

    /** Whether the client still takes operations. */
    public boolean isRunning() {
        return running.get();
    }

    /** Does what is due. For the timer thread. */
    public void tick() {
        drivers.mailbox.onTick();
    }

    /** Whether this thread is at work for atomic keys, and so must not wait for one. */
    public boolean isCurrentThread() {
        return worker().isMine();
    }

    public BackgroundCalls background() {
        return background;
    }

    public OpenWork work() {
        return work;
    }

    /** As {@link #endWaits}, but for the waits of work under another lease. */
    public void endWaitsOutsideWork() {
        drivers.mailbox.postAsCaller(this, drivers.waiters::closeOutsideWork);
    }

    /** Fails all waits for leases, which then leave their queues. */
    public void endWaits() {
        drivers.mailbox.postAsCaller(this, drivers.waiters::close);
    }

    /** Whether {@link #endWaits} has finished, and so every release that was asked for before it has begun. */
    public boolean haveWaitsEnded() {
        return drivers.waiters.haveLeft();
    }

    /** Fails all operations that have not ended. */
    public void close() {
        drivers.mailbox.postLast(drivers::close);
    }

    // ---- for the watchdog

    /** Taken by the thread that is at work for atomic keys. */
    public Ownership worker() {
        return drivers.mailbox.worker();
    }

    /**
     * Frees the atomic keys from a worker that is in user code; false if it is not. {@link #resumeAfterEviction} must
     * follow. Until {@link #endOffloading}, user code runs on spare threads.
     */
    public boolean evictWorker(final SparePools spare) {
        return drivers.mailbox.evict(spare);
    }

    public void resumeAfterEviction() {
        drivers.mailbox.post(drivers::resumeAfterEviction);
    }

    public void endOffloading() {
        drivers.mailbox.endOffloading();
    }

    /** Repeats the phases that wait on stuck shards. */
    public void leaveStuckShards() {
        drivers.mailbox.post(drivers::leaveStuckShards);
    }
}
