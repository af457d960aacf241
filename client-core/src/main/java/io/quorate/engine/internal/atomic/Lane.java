package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.Engine;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.KeyEffects;
import io.quorate.quorum.internal.atomic.KeyMachine;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.quorum.internal.atomic.Reader;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * One state machine, and its phase and timer: a get, or all writes of one key.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class Lane implements KeyEffects {

    private final byte[] key;
    private final KeyMachine machine;
    private final Lanes lanes;
    private Mailbox.@Nullable Timer timer;

    /** Numbers the phases, so that the result of one that was given up is ignored. */
    private int phaseCount;

    private long phaseId = Engine.NO_OPERATION;

    /** Whether this lane is queued in {@link Lanes} to proceed. */
    boolean isDue;

    Lane(final byte[] key, final KeyMachine machine, final Lanes lanes) {
        this.key = key;
        this.machine = machine;
        this.lanes = lanes;
    }

    byte[] key() {
        return key;
    }

    KeyMachine machine() {
        return machine;
    }

    void proceed() {
        guard(() -> machine.proceed(this));
        if (machine.isIdle()) {
            endPhase();
            endTimer();
        }
    }

    /** Ends an operation from outside. */
    void abandon(final AtomicCall call, final QuorateException cause) {
        machine.drop(call);
        lanes.answers.fail(call, cause);
        lanes.due(this);
    }

    /** No operation may be left without a phase or a timer, whatever has gone wrong. */
    private void guard(final Runnable event) {
        try {
            event.run();
        } catch (final Throwable fault) {
            for (final Proposal proposal : machine.waiting()) {
                abandon((AtomicCall) proposal, AtomicErrors.broken((AtomicCall) proposal, fault));
            }
        }
    }

    @Override
    public void begin(final Phase phase, final long deadlineNs) {
        endPhase();
        final int number = phaseCount;
        lanes.metrics.increment(Counter.ATOMIC_PHASES);
        phaseId = lanes.phases.begin(
                key, phase, deadlineNs, result -> lanes.mailbox.post(() -> onResult(number, phase, result)));
    }

    private void onResult(final int number, final Phase phase, final PhaseResult result) {
        if (number == phaseCount) {
            phaseId = Engine.NO_OPERATION;
            lanes.learn(phase, result);
            lanes.due(this);
            guard(() -> machine.onResult(result, this));
        }
    }

    private void endPhase() {
        phaseCount++;
        lanes.phases.cancel(phaseId);
        phaseId = Engine.NO_OPERATION;
    }

    @Override
    public void wakeAt(final long atNs) {
        if (timer == null || atNs - timer.atNs() < 0) {
            endTimer();
            timer = lanes.mailbox.schedule(atNs, () -> {
                timer = null;
                lanes.due(this);
            });
        }
    }

    private void endTimer() {
        if (timer != null) {
            lanes.mailbox.cancel(timer);
            timer = null;
        }
    }

    @Override
    public Version newBallot(final long aboveTimestamp) {
        return lanes.ballots.next(aboveTimestamp);
    }

    @Override
    public boolean isCurrentWriter(final Version ballot) {
        return lanes.ballots.isCurrentWriter(ballot);
    }

    @Override
    public long nowNs() {
        return lanes.env.nowNs();
    }

    @Override
    public long wallMs() {
        return lanes.env.wallMs();
    }

    @Override
    public long random() {
        return lanes.env.random();
    }

    @Override
    public long roundTripNs() {
        return machine instanceof Reader ? lanes.readRoundTripNs() : lanes.writeRoundTripNs();
    }

    @Override
    public void succeed(final Proposal proposal, final Verdict verdict) {
        lanes.present.set(key, verdict.after() != null);
        lanes.answers.succeed((AtomicCall) proposal, verdict);
    }

    @Override
    public void fail(final Proposal proposal, final Reason reason, final @Nullable QuorateException error) {
        final AtomicCall call = (AtomicCall) proposal;
        lanes.answers.fail(call, AtomicErrors.causeOf(call, reason, error, nowNs()));
    }

    @Override
    public void propose(final Proposal get) {
        lanes.propose((AtomicCall) get);
    }

    @Override
    public void read(final Proposal get) {
        lanes.start((AtomicCall) get);
    }

    @Override
    public boolean hadValue() {
        return lanes.present.contains(key);
    }
}
