package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.operation.PhaseStart;
import io.quorate.engine.internal.slot.OperationIds;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall.Part;
import io.quorate.quorum.internal.atomic.Chain;
import io.quorate.quorum.internal.atomic.KeyEffects;
import io.quorate.quorum.internal.atomic.KeyMachine;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.quorum.internal.atomic.Reader;
import io.quorate.quorum.internal.atomic.StepAborted;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One state machine, and its phase and timer: a get, or all writes of one key.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class KeyDriver extends Chain.Link<KeyDriver> implements KeyEffects {

    private final KeyMachine machine;
    private final KeyDrivers drivers;
    final RoundPermit permit;
    final KeyTimes times;
    private byte[] key = {};

    /** Null unless it runs the get of a local copy. */
    @Nullable
    ReadObserver observer;

    private Timers.@Nullable Timer timer;

    private long phaseId = OperationIds.NONE;

    /** The phase whose result has not come. That of any other was given up, and is ignored. */
    private @Nullable OpenPhase openPhase;

    /** Stays set if the worker is evicted while it starts the phase. */
    private boolean isStarting;

    /** A result that the machine has yet to take, because its step was aborted. */
    private @Nullable PhaseResult untaken;

    /** The update function that the machine has asked last. */
    @Nullable
    UserChange lastFunction;

    /** Whether this driver is queued in {@link KeyDrivers} to proceed. */
    boolean isDue;

    /** Its name among the {@link WriteDrivers}, unless it is a get. */
    final WriteDrivers.Key name = new WriteDrivers.Key();

    /** What the last notable phase has told of its time. It is kept here, so that fast phases need no field for it. */
    private volatile @Nullable SlowPhase slowPhase;

    private record SlowPhase(OpenPhase phase, List<Part> parts) {}

    /** Carries the result of a phase into the mailbox. */
    private final class OpenPhase implements PhaseStart.Listener, Runnable {
        private final Phase phase;
        private final long deadlineNs;
        private final boolean isRepeat;
        private final @Nullable ReadObserver ofGet = observer;
        private @Nullable PhaseResult result;

        OpenPhase(final Phase phase, final long deadlineNs, final boolean isRepeat) {
            this.phase = phase;
            this.deadlineNs = deadlineNs;
            this.isRepeat = isRepeat;
        }

        @Override
        public void onSlow(final List<Part> told) {
            slowPhase = new SlowPhase(this, told);
        }

        @Override
        public void onEnd(final PhaseResult ended) {
            result = isRepeat ? ofRepeat(ended) : ended;
            drivers.mailbox.post(this);
        }

        @Override
        public @Nullable ReadObserver observer() {
            return ofGet;
        }

        @Override
        public void run() {
            if (openPhase == this) {
                onResult(Objects.requireNonNull(result), this);
            }
        }
    }

    KeyDriver(final KeyMachine machine, final KeyDrivers drivers) {
        this.machine = machine;
        this.drivers = drivers;
        this.permit = new RoundPermit(drivers.windows.small);
        this.times = new KeyTimes(machine, drivers.slow);
    }

    void serve(final byte[] newKey) {
        key = newKey;
    }

    byte[] key() {
        return key;
    }

    KeyMachine machine() {
        return machine;
    }

    void proceed() {
        if (awaitsFunction()) {
            failOverdue();
        }
        if (!awaitsFunction()) {
            guard(KeyDriver::step);
        }
        if (machine.isIdle()) {
            endPhase();
            permit.onKeyIdle(nowNs());
            endTimer();
            lastFunction = null;
            observer = null;
        }
    }

    private void step() {
        passResult();
        if (needsRepeat() && !machine.isIdle()) {
            start(new OpenPhase(Objects.requireNonNull(openPhase).phase, openPhase.deadlineNs, true));
        }
        machine.proceed(this);
    }

    private boolean awaitsFunction() {
        return lastFunction != null && lastFunction.isAwaited();
    }

    /** Keeps the deadlines while the machine cannot. */
    private void failOverdue() {
        for (final Proposal proposal : machine.waiting()) {
            if (nowNs() - proposal.deadlineNs() >= 0) {
                abandon((AtomicCall) proposal, AtomicErrors.behindFunction((AtomicCall) proposal));
            } else {
                wakeAt(proposal.deadlineNs());
            }
        }
    }

    /** Whether its phase is with a stuck thread. To start it once more is as safe as any retry of its requests. */
    boolean needsRepeat() {
        return openPhase != null
                && (isStarting || (drivers.phases.isWorthRepeating(phaseId) && nowNs() - openPhase.deadlineNs < 0));
    }

    /** Ends an operation from outside. */
    void abandon(final AtomicCall call, final QuorateException cause) {
        machine.drop(call);
        drivers.answers.fail(call, cause);
        drivers.due(this);
    }

    /** No operation may be left without a phase or a timer, whatever has gone wrong. */
    private void guard(final Consumer<KeyDriver> event) {
        try {
            event.accept(this);
        } catch (final Mailbox.Evicted evicted) {
            throw evicted;
        } catch (final StepAborted aborted) {
            drivers.due(this);
        } catch (final Throwable fault) {
            untaken = null;
            for (final Proposal proposal : machine.waiting()) {
                abandon((AtomicCall) proposal, AtomicErrors.broken((AtomicCall) proposal, fault));
            }
        }
    }

    @Override
    public void begin(final Phase phase, final long deadlineNs) {
        start(new OpenPhase(phase, deadlineNs, false));
    }

    @Override
    public void send(final Phase phase, final long deadlineNs) {
        // As a task of its own: the transport may block, and the machine is amid a step.
        final byte[] ownKey = key;
        drivers.mailbox.post(() ->
                drivers.mailbox.runUserCode(() -> drivers.phases.begin(ownKey, phase, deadlineNs, ignored -> {})));
    }

    @Override
    public boolean hasQueue() {
        return drivers.phases.haveQueues(key);
    }

    private void setOpenPhase(final @Nullable OpenPhase next) {
        drivers.heldCount += heldCountOf(next) - heldCountOf(openPhase);
        openPhase = next;
        permit.leave();
        if (next != null) {
            permit.enter(key, next.phase, nowNs());
        }
    }

    private static int heldCountOf(final @Nullable OpenPhase open) {
        return open != null && ReplicaRequest.mayBeHeld(open.phase.kind()) ? 1 : 0;
    }

    private void start(final OpenPhase next) {
        endPhase();

        drivers.metrics.increment(Counter.ATOMIC_PHASES);
        times.onPhaseStart(nowNs());
        setOpenPhase(next);
        isStarting = true;
        // Read before an eviction can happen, after which the driver may serve another key.
        final byte[] ownKey = key;
        // A transport that answers at once makes this call the listener.
        final long userCode = drivers.mailbox.beginUserCode();
        final long id;
        try {
            id = drivers.phases.begin(ownKey, next.phase, next.deadlineNs, next);
        } finally {
            drivers.mailbox.endUserCode(userCode);
        }
        phaseId = id;
        isStarting = false;
    }

    /** Even if the repeat has stored nothing, the first start may have. */
    private static PhaseResult ofRepeat(final PhaseResult result) {
        return result instanceof PhaseResult.Failed failed
                ? new PhaseResult.Failed(failed.error(), true)
                : ((PhaseResult.Answered) result).withoutFate();
    }

    private void onResult(final PhaseResult result, final OpenPhase ended) {
        times.onPhaseEnd(result, takePartsOf(ended), roundTripNs(), nowNs());
        long acceptNs = 0;
        if (result instanceof PhaseResult.Answered answered) {
            acceptNs = permit.acceptNsAfter(answered);
            permit.onAnswer(answered);
        } else {
            permit.onFailure(drivers.phases.outlookOf(key), ended.deadlineNs, nowNs());
        }
        phaseId = OperationIds.NONE;
        setOpenPhase(null);
        drivers.learn(result);
        drivers.due(this);
        untaken = result;
        guard(KeyDriver::passResult);
        if (acceptNs > 0) {
            shedWritesDueBefore(nowNs() + acceptNs);
        }
    }

    private List<Part> takePartsOf(final OpenPhase ended) {
        final SlowPhase told = slowPhase;
        if (told == null) {
            return List.of();
        }
        slowPhase = null;
        return told.phase() == ended ? told.parts() : List.of();
    }

    /** Their accept would probably end in doubt, and take capacity from others. */
    private void shedWritesDueBefore(final long endNs) {
        for (final Proposal proposal : machine.waiting()) {
            final AtomicCall call = (AtomicCall) proposal;
            final boolean isNewWrite =
                    call.kind != OperationKind.ATOMIC_GET && call.attempts().isEmpty();
            final boolean isExempt = call.handler.isUrgent() || call.handler.lease() != null;
            if (isNewWrite && !isExempt && call.deadlineNs() - endNs < 0) {
                machine.drop(call);
                permit.onShed(call, nowNs());
                drivers.answers.failUnsent(call);
            }
        }
    }

    private void passResult() {
        if (untaken != null) {
            machine.onResult(untaken, this);
            untaken = null;
        }
    }

    private void endPhase() {
        setOpenPhase(null);
        untaken = null;
        drivers.phases.cancel(phaseId);
        phaseId = OperationIds.NONE;
    }

    @Override
    public void wakeAt(final long atNs) {
        if (timer == null || atNs - timer.atNs < 0) {
            endTimer();
            timer = drivers.mailbox.schedule(atNs, () -> {
                timer = null;
                if (!awaitsFunction()) {
                    times.onPause();
                }
                drivers.due(this);
            });
        }
    }

    private void endTimer() {
        drivers.mailbox.cancel(timer);
        timer = null;
    }

    @Override
    public Version newBallot(final long aboveTimestamp) {
        return drivers.ballots.next(aboveTimestamp);
    }

    @Override
    public Version newEarlierBallot(final long aboveTimestamp, final long earlierNs) {
        return drivers.ballots.nextEarlier(aboveTimestamp, earlierNs);
    }

    @Override
    public Version newPreciseBallot() {
        return drivers.ballots.nextPrecise();
    }

    @Override
    public long startMsOfShortSet(final Version ballot) {
        return drivers.phases.startMsOfShortSet(key, ballot, drivers.clocksMs);
    }

    @Override
    public boolean isCurrentWriter(final Version ballot) {
        return drivers.ballots.isCurrentWriter(ballot);
    }

    @Override
    public long nowNs() {
        return drivers.env.nowNs();
    }

    @Override
    public long wallMs() {
        return drivers.env.wallMs();
    }

    @Override
    public long random() {
        return drivers.env.random();
    }

    @Override
    public long roundTripNs() {
        return machine instanceof Reader ? drivers.readRoundTripNs() : drivers.writeRoundTripNs();
    }

    @Override
    public void succeed(final Proposal proposal, final Verdict verdict) {
        drivers.present.set(key, verdict.after() != null);
        drivers.windows.onVerdict((AtomicCall) proposal, verdict);
        drivers.answers.succeed((AtomicCall) proposal, verdict);
    }

    @Override
    public void fail(final Proposal proposal, final Reason reason, final @Nullable QuorateException error) {
        final AtomicCall call = (AtomicCall) proposal;
        drivers.windows.onTimeout(call);
        drivers.answers.fail(call, AtomicErrors.causeOf(call, reason, error, nowNs()));
    }

    @Override
    public void propose(final Proposal get) {
        drivers.propose((AtomicCall) get);
    }

    @Override
    public void read(final Proposal get) {
        drivers.start((AtomicCall) get);
    }

    @Override
    public boolean hadValue() {
        return drivers.present.contains(key);
    }
}
