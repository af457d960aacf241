package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.operation.PhaseStart;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Progress;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.quorum.internal.atomic.Chain;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.quorum.internal.atomic.Proposer;
import io.quorate.quorum.internal.atomic.Reader;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaRequest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state machines of a client's atomic keys, and what they share.
 *
 * <p><b>Threads.</b> Confined to its {@link Mailbox}.
 */
final class KeyDrivers {

    /** So many keys may wait for their turn without keeping other calls in the backlog. */
    private static final int MAX_HELD = 512;

    final Env env;
    final Mailbox mailbox;
    final PhaseStart phases;
    final BallotSource ballots;
    final Answers answers;
    final RoundWindows windows;
    final ClientMetrics metrics;
    final SlowCalls slow;
    final LeaseWaiters waiters = new LeaseWaiters();
    final PresentKeys present = new PresentKeys();

    /** Scratch space for the clocks of one key's replicas. */
    final long[] clocksMs = new long[RingConfig.MAX_REPLICATION_FACTOR];

    /** How many drivers wait in a queue on the replicas. */
    int heldCount;

    /** Apart, because only writes wait for disks. */
    private final RoundTrip reads = new RoundTrip();

    private final RoundTrip writes = new RoundTrip();
    private final Shards shards;
    private final WriteDrivers writers;
    private final DriverPool readers = new DriverPool(() -> new KeyDriver(new Reader(), this));
    private final Chain<KeyDriver> busy = new Chain<>();
    private final Queue<KeyDriver> due = new ArrayDeque<>();

    private boolean isClosed;

    KeyDrivers(
            final Env env,
            final PhaseStart phases,
            final AdaptiveLimit.Settings settings,
            final BallotSource ballots,
            final Function<Mailbox, Answers> newAnswers,
            final Shards shards,
            final ClientMetrics metrics,
            final SlowCalls slow,
            final Consumer<Throwable> onFault) {
        this.env = env;
        this.phases = phases;
        this.ballots = ballots;
        this.shards = shards;
        this.metrics = metrics;
        this.slow = slow;
        this.mailbox = new Mailbox(env, this::proceed, onFault);
        this.answers = newAnswers.apply(mailbox);
        this.windows = new RoundWindows(settings, phases, env, mailbox, answers);
        this.writers = new WriteDrivers(env::random, new DriverPool(() -> new KeyDriver(new Proposer(), this)));
    }

    void begin(final AtomicCall call) {
        if (isClosed) {
            answers.fail(call, AtomicErrors.closed());
            return;
        }
        final RoundWindow window = windows.small.hasWaiters() ? windows.small : windows.choose(call);
        window.limit.beforeStart(1, due.size(), call.beginNs);
        if (call.handler.isUrgent() || (!window.hasWaiters() && hasCapacityFor(call, window))) {
            start(call);
        } else {
            enqueue(call, window);
        }
    }

    private void enqueue(final AtomicCall call, final RoundWindow window) {
        final boolean overflows = busy.size() + window.backlog.size() > phases.capacity();
        window.limit.shedding().onWaiter(WaitingCaller.progressOf(call.handler.caller()), overflows, call.beginNs);
        window.backlog.add(call);
    }

    private boolean hasCapacityFor(final AtomicCall call, final RoundWindow window) {
        return phases.hasCapacityBeside(busy.size() - Math.min(heldCount, MAX_HELD))
                && (window.admits(call.key, due.size()) || sharesRound(call));
    }

    private boolean sharesRound(final AtomicCall call) {
        final KeyDriver writer = call.kind == OperationKind.ATOMIC_GET ? null : writers.find(call.key);
        return writer != null && busy.contains(writer);
    }

    /**
     * The next driver to proceed, or null. If none is due, first starts calls from the backlog while there is capacity.
     */
    private @Nullable KeyDriver nextDue() {
        if (due.isEmpty()) {
            startWaiters();
        }
        return due.poll();
    }

    private void startWaiters() {
        while (startNextOf(windows.large) || startNextOf(windows.small)) {
            // The large calls come first, since they have passed the other backlog.
        }
    }

    /** Returns false if the first waiter of the window has to stay, or there is none. */
    private boolean startNextOf(final RoundWindow window) {
        if (!window.hasWaiters()) {
            return false;
        }
        final AtomicCall call = window.backlog.first();
        if (window == windows.small && windows.choose(call) == windows.large) {
            windows.large.limit.beforeStart(1, due.size(), env.nowNs());
            enqueue(window.backlog.take(), windows.large);
            return true;
        }
        if (!hasCapacityFor(call, window)) {
            return false;
        }
        window.backlog.take();
        final Progress progress = WaitingCaller.progressOf(call.handler.caller());
        if (window.limit.shedding().sheds(env.nowNs(), call.deadlineNs(), call.timeoutNs(), progress)) {
            answers.failUnsent(call);
            return true;
        }
        if (progress != null) {
            progress.noteBegun();
        }
        if (slow.isNotable(env.nowNs() - call.beginNs)) {
            call.account().bookWindow(env.nowNs());
        }
        start(call);
        return true;
    }

    void start(final AtomicCall call) {
        assign(call, call.kind == OperationKind.ATOMIC_GET ? readers.take(call.key) : writers.take(call.key));
    }

    void propose(final AtomicCall get) {
        assign(get, writers.take(get.key));
    }

    private void assign(final AtomicCall call, final KeyDriver driver) {
        if (!busy.contains(driver)) {
            busy.add(driver);
            driver.times.onFirstCall(call.beginNs);
        }
        driver.machine().add(call);
        driver.permit.onCall(windows.of(call.size), call.timeoutNs());
        driver.observer = driver.machine() instanceof Reader ? WaitingCaller.observerOf(call.handler.caller()) : null;
        call.driver = driver;
        due(driver);
    }

    /** Lets a driver proceed once the present series of events has been handled. */
    void due(final KeyDriver driver) {
        if (!driver.isDue) {
            driver.isDue = true;
            due.add(driver);
        }
    }

    private void proceed() {
        // No burst with event loops: handlers may run meanwhile, and a loop would not see the deadlines of the
        // operations that the burst holds back.
        final boolean hasBurst = due.size() > 1 && !shards.hasLoops() && shards.beginBurst();
        try {
            for (KeyDriver driver = nextDue(); driver != null; driver = nextDue()) {
                driver.isDue = false;
                driver.proceed();
                if (driver.machine().isIdle() && busy.remove(driver)) {
                    retire(driver);
                }
            }
        } catch (final Throwable fault) {
            if (hasBurst) {
                endBurstAfter(fault);
            }
            throw fault;
        }
        if (hasBurst) {
            // A transport that answers at once makes this call the listener.
            mailbox.runUserCode(shards::endBurst);
        }
    }

    /** The fault may be an eviction, which no other may replace. */
    private void endBurstAfter(final Throwable fault) {
        try {
            shards.endBurst();
        } catch (final Throwable another) {
            fault.addSuppressed(another);
        }
    }

    /** Lets every driver proceed, since the evicted worker may have left one amid a step. */
    void resumeAfterEviction() {
        busy.toList().forEach(this::due);
    }

    void leaveStuckShards() {
        busy.toList().stream().filter(KeyDriver::needsRepeat).forEach(this::due);
    }

    private void retire(final KeyDriver idle) {
        if (idle.machine() instanceof Proposer) {
            writers.retire(idle);
        } else {
            readers.giveBack(idle);
        }
    }

    void learn(final PhaseResult result) {
        if (result instanceof PhaseResult.Answered answered) {
            final boolean isRead = answered.kind() == ReplicaRequest.READ_PAIR;
            if (!ReplicaRequest.mayBeHeld(answered.kind())) {
                final long nowNs = answered.clocks().answeredNs();
                final long tookNs = nowNs - answered.clocks().askedNs();
                (isRead ? reads : writes).add(tookNs, nowNs);
                writes.fadeTo(tookNs, nowNs);
            }
            if (!isRead && !answered.isWon()) {
                metrics.increment(Counter.ATOMIC_CONFLICTS);
            }
        }
    }

    long readRoundTripNs() {
        return reads.nsOr(writes);
    }

    long writeRoundTripNs() {
        return writes.nsOr(reads);
    }

    void close() {
        isClosed = true;
        for (final RoundWindow window : List.of(windows.large, windows.small)) {
            while (window.hasWaiters()) {
                answers.fail(window.backlog.take(), AtomicErrors.closed());
            }
        }
        mailbox.close();
        for (final KeyDriver driver : busy.toList()) {
            for (final Proposal proposal : driver.machine().waiting()) {
                driver.abandon((AtomicCall) proposal, AtomicErrors.closed());
            }
        }
    }
}
