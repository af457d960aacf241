package io.quorate.engine.internal.window;

import org.jspecify.annotations.Nullable;

/**
 * How many operations may be in flight, judged by how long they wait for their quorums. It has three stages.
 *
 * <ol>
 *   <li><b>Open,</b> while some answers are prompt. It sets no limit, so a slow minority of nodes changes nothing.
 *   <li><b>Bounded,</b> once none is. A pause, a longer route and a slow disk all look like the start of an overload, so the client
 *       keeps its rate. The limit only keeps the load from growing beyond what the nodes have shown that they answer within a timeout.
 *   <li><b>Controlled,</b> once the delay keeps rising, or an operation times out. {@link Aimd} then shortens the nodes' queues.
 * </ol>
 *
 * <p><b>Threads.</b> Thread-safe. While it is open, an operation costs a comparison at its start and at its end.
 * <b>Allocation.</b> One object for each overload.
 */
public final class AdaptiveLimit {
    /** The limit while it is open. */
    public static final int NONE = Integer.MAX_VALUE;

    /** An answer is prompt within this share of the timeout, beyond the baseline RTT. */
    private static final int PROMPT_SHARE = 16;

    private static final int CHECKS_PER_PROMPT = 8;
    private static final int SILENT_TIMEOUTS = 3;
    private static final int CALM_TIMEOUTS = 5;

    /** What it limits. The methods take no lock, and any thread calls them. */
    public interface Load {
        /** The full size of the window. */
        int capacity();

        int inFlight();

        boolean hasWaiters();

        /** How many operations have ended so far. */
        long endedCount();
    }

    /** How an operation that was sent has ended. */
    public enum End {
        ANSWERED,
        /** Before its deadline. It has left the window, but its delay may be no round trip. */
        FAILED,
        TIMED_OUT,
        /** It has timed out, and too few of its replicas are healthy. */
        NO_QUORUM
    }

    /** The class comment explains the stages. */
    enum Stage {
        OPEN,
        BOUNDED,
        CONTROLLED
    }

    /** The client's request timeout, which is the scale of all delays, and whether the limit adapts at all. */
    public record Settings(long timeoutNs, boolean isAdaptive) {
        /** Such a call also fails in a pause that the others outlast. */
        boolean isHurried(final long ofCallNs) {
            return ofCallNs < timeoutNs / 2;
        }
    }

    private final Settings settings;
    private final int phases;
    private final Load load;
    private final long promptNs;
    private final BaselineRtt baseline;
    private final RecentEnds recent;
    private final DelayTrend trend;
    private final Bound bound;
    private final Shedding shedding;

    private volatile Stage stage = Stage.OPEN;
    private volatile int limit = NONE;
    private volatile long openUntilNs;
    private volatile long nextCheckNs;
    /** The time that a waiter needs for each phase; 0 unless the limit is controlled. */
    private volatile long neededNs;

    private @Nullable Aimd control;
    private long risenNs;
    private long dipNs;
    private long endedNs;
    private long answeredNs;
    private volatile long lateAnswerNs;
    private long promptAnswerNs;
    private volatile long answerDelayNs;
    private long pressedNs;

    /** An operation usually reports as many ends as it has {@code phases}. */
    public AdaptiveLimit(final Settings settings, final int phases, final Load load, final long nowNs) {
        this.settings = settings;
        this.phases = phases;
        this.load = load;
        this.promptNs = settings.timeoutNs() / PROMPT_SHARE;
        this.baseline = new BaselineRtt(promptNs, settings.timeoutNs() / 4, horizonOf(settings.timeoutNs()));
        this.recent = new RecentEnds(horizonOf(settings.timeoutNs()), nowNs);
        this.trend = new DelayTrend(promptNs);
        this.openUntilNs = nowNs;
        this.shedding = new Shedding(this, settings, nowNs);
        this.nextCheckNs = nowNs;
        this.lateAnswerNs = nowNs - SILENT_TIMEOUTS * settings.timeoutNs();
        this.risenNs = nowNs - settings.timeoutNs();
        this.dipNs = risenNs;
        this.bound = new Bound(promptNs, nowNs);
        this.answeredNs = nowNs;
        this.promptAnswerNs = nowNs;
    }

    /** The bound is what the nodes can answer in this time. */
    private static long horizonOf(final long timeoutNs) {
        return timeoutNs - timeoutNs / 4;
    }

    public int get() {
        return limit;
    }

    /**
     * The limit for a waiter. Key by key, even a small batch would miss its deadline, and its client would get no call through. So the
     * keys of a begun batch go several at a time, unless the answers are too slow for that.
     */
    public int getFor(final @Nullable Progress progress) {
        final boolean hasBegun = progress != null && progress.hasBegun();
        return hasBegun && answerDelayNs < settings.timeoutNs() / 2 ? Math.max(limit, Bound.LOWEST) : limit;
    }

    /** Whether calls wait, or answers are late. */
    public boolean isClusterBehind() {
        return stage != Stage.OPEN || load.hasWaiters();
    }

    /** Whether the nodes answer late, and are not just silent. The queues at the start of an overload take a while to drain. */
    boolean isServedSlowly(final long nowNs) {
        return nowNs - lateAnswerNs < (isControlled() ? SILENT_TIMEOUTS : 1) * settings.timeoutNs();
    }

    synchronized boolean isServedPromptly(final long nowNs) {
        return nowNs - promptAnswerNs < settings.timeoutNs() / 4 && answerDelayNs < settings.timeoutNs() / 4;
    }

    boolean holdsCallsBack() {
        return isControlled() || load.hasWaiters();
    }

    public boolean isControlled() {
        return stage == Stage.CONTROLLED;
    }

    /** Whether it is controlled, and even the quorum of this operation had to wait. */
    public boolean hasMetQueue(final Flight flight, final long nowNs) {
        return isControlled() && flight.delayNs(nowNs) > baseline.ns() + promptNs / CHECKS_PER_PROMPT;
    }

    /** Whether the end of this phase, which may not be the last, would give too good a picture. */
    public boolean awaitsLastPhase(final Flight flight, final long nowNs) {
        return isControlled() || (stage == Stage.BOUNDED && flight.delayNs(nowNs) < answerDelayNs / 2);
    }

    /**
     * The time that the phase after this one needs; 0 unless the limit is controlled and this one was slow. A lone operation needs less, or its client
     * would lose its share.
     */
    public long nextPhaseNs(final Flight flight, final long nowNs) {
        if (!isControlled() || flight.delayNs(nowNs) <= promptNs) {
            return 0;
        }
        final long delayNs = Math.max(flight.delayNs(nowNs), answerDelayNs);
        return load.inFlight() > 1 ? delayNs + delayNs / 2 : delayNs - delayNs / 4;
    }

    public Shedding shedding() {
        return shedding;
    }

    boolean isReduced() {
        return limit < load.capacity();
    }

    /** With less time left, an operation might end in doubt. It is 0 unless the limit is controlled. */
    long neededNs() {
        return phases * neededNs;
    }

    /** How long an operation takes, by the last answer. */
    long lastOperationNs() {
        return phases * answerDelayNs;
    }

    /** Comes before an operation of so many keys asks for the limit. {@code startingCount} others have passed, but are not in flight yet. */
    public void beforeStart(final int weight, final int startingCount, final long nowNs) {
        if (nowNs - openUntilNs > 0 && settings.isAdaptive() && (!isControlled() || load.inFlight() == 0)) {
            withoutPromptAnswer(weight, startingCount, nowNs);
        }
    }

    private synchronized void withoutPromptAnswer(final int weight, final int startingCount, final long nowNs) {
        tick(nowNs);
        if (isControlled() || nowNs - openUntilNs <= 0) {
            return;
        }
        // So few are no load. A quiet client must keep its full window for a burst.
        if (load.inFlight() <= Bound.LOWEST / 2 && !load.hasWaiters()) {
            open(nowNs);
        } else if (stage == Stage.OPEN) {
            stage = Stage.BOUNDED;
            final int starting = load.inFlight() + startingCount + weight;
            limit = bound.begin(Math.max(starting, recent.count(load.endedCount(), nowNs)), nowNs);
        } else if (bound.isBurst(weight, load.hasWaiters(), nowNs)) {
            // It gets the same chance as from an idle client.
            open(nowNs);
        }
    }

    private void open(final long nowNs) {
        stage = Stage.OPEN;
        limit = NONE;
        openUntilNs = nowNs + baseline.ns() + promptNs;
        recent.note(load.endedCount(), nowNs);
    }

    /** Whether it needs {@link #onEnd}. While answers are prompt, a few of them tell enough. */
    public boolean wantsEnd(final long nowNs) {
        return nowNs - nextCheckNs >= 0 && settings.isAdaptive();
    }

    /** Takes the end of an operation or phase. */
    public synchronized void onEnd(final End end, final Flight flight, final long nowNs) {
        final long delayNs = flight.delayNs(nowNs);
        if (end == End.ANSWERED) {
            answeredNs = nowNs;
            answerDelayNs = delayNs;
            if (delayNs > promptNs) {
                lateAnswerNs = nowNs;
            }
            promptAnswerNs = baseline.isPrompt(delayNs) ? nowNs : promptAnswerNs;
            baseline.lowerTo(isControlled() ? delayNs : flight.distanceNs(nowNs));
        }
        endedNs = nowNs;
        final boolean isInTime = end == End.ANSWERED || end == End.FAILED;
        if (control != null) {
            final boolean isLate = control.onEnd(isInTime, flight, nowNs);
            pressedNs = isLate || isPressing() ? nowNs : pressedNs;
            follow(control);
            tick(nowNs);
        } else if (isInTime) {
            onAnswer(flight, delayNs, nowNs);
        } else if (showsOverload(end, flight, delayNs, nowNs)) {
            beginControl(Math.max(delayNs, answerDelayNs), nowNs);
        }
        if (!isInTime) {
            shedding.onFailure(flight.timeoutNs(), nowNs);
        }
    }

    private void onAnswer(final Flight flight, final long delayNs, final long nowNs) {
        final DelayTrend.Finding finding = trend.add(flight, delayNs);
        final boolean holdsCallsBack = stage == Stage.BOUNDED && load.hasWaiters() && load.inFlight() >= limit / 2;
        if (!holdsCallsBack) {
            baseline.observe(flight.distanceNs(nowNs), nowNs);
        }
        if (baseline.isPrompt(delayNs) && !holdsCallsBack) {
            open(nowNs);
            // An answer that is nearly late vouches for a shorter time.
            openUntilNs = nowNs + baseline.ns() + promptNs - Math.max(0, delayNs - baseline.ns()) / 2;
            nextCheckNs = nowNs + promptNs / CHECKS_PER_PROMPT;
        } else if (stage == Stage.BOUNDED) {
            onAnswerWithinBound(finding, flight, delayNs, nowNs);
        }
    }

    private void onAnswerWithinBound(
            final DelayTrend.Finding finding, final Flight flight, final long delayNs, final long nowNs) {
        final long horizonNs = horizonOf(Math.max(flight.timeoutNs(), settings.timeoutNs()));
        // The queue of a burst rises too, but nothing adds to it.
        final boolean keepsSending = bound.ageNs(flight) > promptNs || isPressing();
        final boolean areAllSlow = delayNs > horizonNs / (1 + phases) && nowNs - promptAnswerNs > 2 * promptNs;
        dipNs = finding == DelayTrend.Finding.DIP ? nowNs : dipNs;
        risenNs = (finding == DelayTrend.Finding.RISING || hasStandingQueue(flight, nowNs)) && keepsSending
                ? nowNs
                : risenNs;
        // Not only at a step, or the clients that act first would leave the nodes to the others.
        if (areAllSlow && nowNs - risenNs < settings.timeoutNs() / 2) {
            beginControl(delayNs, nowNs);
        } else if (finding == DelayTrend.Finding.LEVEL
                && !baseline.isPrompt(delayNs)
                && bound.ageNs(flight) < delayNs) {
            // The first round has shown that the delay does not depend on this client's load.
            baseline.set(delayNs);
            open(nowNs);
        } else {
            // By Little's law, the nodes have served what was in flight within this delay.
            final double proven = (double) flight.inFlight() * horizonNs / delayNs / phases;
            limit = bound.approach(proven, flight.weight());
        }
    }

    /**
     * Rounds with large values queue in waves, so some clients see no steps. Once the others have yielded, the queue stops growing, but
     * stays. With small values, such delays rather come from uneven routes or disks.
     */
    private boolean hasStandingQueue(final Flight flight, final long nowNs) {
        return phases > 1
                && flight.isLarge()
                && nowNs - promptAnswerNs > settings.timeoutNs()
                && nowNs - dipNs < settings.timeoutNs() / 2;
    }

    private void beginControl(final long delayNs, final long nowNs) {
        shedding.onControl(nowNs);
        baseline.lowerTo(settings.timeoutNs() / 4);
        control = new Aimd(settings.timeoutNs(), baseline, load.inFlight(), delayNs, nowNs);
        pressedNs = nowNs;
        follow(control);
        stage = Stage.CONTROLLED;
    }

    private boolean showsOverload(final End end, final Flight flight, final long delayNs, final long nowNs) {
        final long timeoutNs = settings.timeoutNs();
        final long silenceNs = nowNs - answeredNs;
        final boolean isOutage = end == End.NO_QUORUM && silenceNs > timeoutNs / 2;
        final boolean isHurried =
                settings.isHurried(flight.timeoutNs()) && Math.min(silenceNs, nowNs - openUntilNs) < timeoutNs;
        final boolean areOthersPrompt = nowNs - promptAnswerNs < timeoutNs / 2;
        final boolean hasLoad = load.inFlight() >= Bound.LOWEST || load.hasWaiters();
        return stage == Stage.BOUNDED
                && hasLoad
                && !baseline.isPrompt(delayNs)
                && !isOutage
                && !isHurried
                && !areOthersPrompt;
    }

    private boolean isPressing() {
        return load.hasWaiters() && load.inFlight() >= limit - 1;
    }

    private void follow(final Aimd present) {
        limit = present.limit();
        neededNs = present.neededNs();
    }

    /** Opens a controlled limit that has held nothing back, and seen nothing late, for a while. */
    synchronized void tick(final long nowNs) {
        if (control != null && nowNs - endedNs > settings.timeoutNs() && isPressing()) {
            // Only calls with a longer timeout can hang for so long. They must not keep all others out.
            endedNs = nowNs;
            control.raiseTo(load.inFlight() + 1);
            follow(control);
        }
        // While some answers are still slow, this client may only have had luck with its connections.
        final boolean areAllPrompt = nowNs - lateAnswerNs > settings.timeoutNs();
        final long calmNs = (areAllPrompt ? 1 : CALM_TIMEOUTS) * settings.timeoutNs();
        if (control != null && nowNs - pressedNs > calmNs && !isPressing()) {
            control = null;
            neededNs = 0;
            // The calls that were not sent prove no capacity.
            recent.restart(load.endedCount(), nowNs);
            open(nowNs);
        }
    }
}
