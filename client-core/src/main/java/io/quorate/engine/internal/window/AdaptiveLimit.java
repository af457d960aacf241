package io.quorate.engine.internal.window;

import io.quorate.engine.internal.Chunk;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How many operations may be in flight, judged by how long they wait for their quorums. It has three stages.
 *
 * <ol>
 *   <li><b>Open,</b> while some answers are prompt. It sets no limit, so a slow minority of nodes changes nothing.
 *   <li><b>Bounded,</b> once none is. A pause, a longer route and a slow disk all look like the start of an overload, so the client
 *       keeps its rate. The limit only keeps the load from growing beyond what the nodes have shown that they answer within a timeout.
 *   <li><b>Controlled,</b> once the delay keeps rising, or an operation times out while no answer is timely. {@link Aimd} then shortens
 *       the nodes' queues. The limit opens when no call has run out of time for a while.
 * </ol>
 *
 * <p><b>Threads.</b> Thread-safe. While it is open, an operation costs a comparison at its start and at its end.
 * <b>Allocation.</b> One object for each overload.
 */
public final class AdaptiveLimit implements Pressure {
    /** The limit while it is open. */
    public static final int NONE = Integer.MAX_VALUE;

    private static final int CHECKS_PER_PROMPT = 8;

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
    public record Settings(long timeoutNs, boolean isAdaptive) {}

    private final boolean isAdaptive;
    private final Scale scale;
    private final SizeClass size;
    private final Load load;
    private final BaselineRtt baseline;
    private final LatestAnswers answers;
    private final RecentEnds recent;
    private final Bound bound;
    private final Shedding shedding;

    private volatile Stage stage = Stage.OPEN;
    private volatile int limit = NONE;
    private volatile long openUntilNs;
    private volatile long nextCheckNs;
    /** The time that a waiter needs; 0 unless the limit is controlled. */
    private volatile long neededNs;

    private @Nullable Aimd control;
    private long endedNs;
    private long waitedNs;

    /** Until when a timeout may be due to what has made another operation fail outright, such as a broken connection. */
    private long brokenUntilNs;

    private AdaptiveLimit[] ofLargeValues = {};

    public AdaptiveLimit(final Settings settings, final SizeClass size, final Load load, final long nowNs) {
        this.isAdaptive = settings.isAdaptive();
        this.scale = new Scale(settings.timeoutNs());
        this.size = size;
        this.load = load;
        this.baseline = new BaselineRtt(scale);
        this.answers = new LatestAnswers(scale, nowNs);
        this.recent = new RecentEnds(scale.timeoutNs(), nowNs);
        this.bound = new Bound(scale, nowNs);
        this.shedding = new Shedding(this, scale, isAdaptive, nowNs);
        this.waitedNs = nowNs;
        this.brokenUntilNs = nowNs;
        this.openUntilNs = nowNs;
        this.nextCheckNs = nowNs;
    }

    /** Tells it all limits of its client, before that is shared. */
    void shareLinksWith(final List<AdaptiveLimit> all) {
        ofLargeValues = all.stream()
                .filter(other -> size == SizeClass.SMALL && other.size == SizeClass.LARGE)
                .toArray(AdaptiveLimit[]::new);
    }

    /** Lets a limit of large values tell distance from time on a link. Comes before the client is shared. */
    public void takeDistanceFrom(final AdaptiveLimit small) {
        baseline.takeDistanceFrom(small.baseline);
    }

    public int get() {
        final int present = limit;
        return present != NONE && stage == Stage.BOUNDED ? (int) Math.min(NONE, present * leeway()) : present;
    }

    /** A bound of small values is wider beside large ones. The delay is probably theirs, so their own limit has to lower it. */
    private long leeway() {
        long factor = 1;
        for (final AdaptiveLimit large : ofLargeValues) {
            factor = Math.max(factor, large.isClusterBehind() ? 4 : large.load.inFlight() > 0 ? 2 : 1);
        }
        return factor;
    }

    /** {@return the limit if it is controlled, and otherwise {@link #NONE}} */
    public int underOverload() {
        return isControlled() ? limit : NONE;
    }

    /**
     * The limit for a waiter. Key by key, even a small batch would miss its deadline, and its client would get no call through. So the
     * keys of a begun batch go several at a time, unless the answers are too slow for that.
     */
    public int getFor(final @Nullable Progress progress) {
        final boolean hasBegun = progress != null && progress.hasBegun();
        if (hasBegun && stage == Stage.BOUNDED) {
            return (int) Math.min(NONE, (long) get() + Chunk.MAX_KEYS);
        }
        return hasBegun && answers.rttNs() < scale.timeoutNs() / 2 ? Math.max(get(), Bound.LOWEST) : get();
    }

    @Override
    public boolean isClusterBehind() {
        return holdsCallsBack() || (stage == Stage.BOUNDED && load.inFlight() > 0);
    }

    /** Whether the nodes answer late, and are not just silent. */
    boolean isServedSlowly(final long nowNs) {
        return answers.wasOneLateWithin(holdsCallsBack() ? LatestAnswers.DRAINING_TIMEOUTS : 1, nowNs);
    }

    synchronized boolean isServedPromptly(final long nowNs) {
        return Math.max(answers.silenceNs(nowNs), answers.rttNs()) < scale.timeoutNs() / 4
                && baseline.isPrompt(answers.rttNs());
    }

    boolean holdsCallsBack() {
        return isControlled() || load.hasWaiters();
    }

    @Override
    public boolean isControlled() {
        return stage == Stage.CONTROLLED;
    }

    /** Whether it is controlled, and even the quorum of this operation had to wait. */
    public boolean hasMetQueue(final Flight flight, final long nowNs) {
        return isControlled() && flight.rttNs(nowNs) > baseline.lowestNs() + scale.promptNs() / CHECKS_PER_PROMPT;
    }

    /**
     * The time that the phase after this one needs; 0 unless the limit is controlled and this one was slow. A lone operation needs less,
     * or its client would lose its share.
     */
    public long nextPhaseNs(final Flight flight, final long nowNs) {
        if (!isControlled() || flight.rttNs(nowNs) <= scale.promptNs()) {
            return 0;
        }
        final long delayNs = Math.max(flight.rttNs(nowNs), answers.rttNs());
        return load.inFlight() > 1 ? delayNs + Math.max(0, delayNs - baseline.distanceNs()) / 2 : delayNs - delayNs / 4;
    }

    @Override
    public long baselineRttNs() {
        return baseline.usualNs();
    }

    public Shedding shedding() {
        return shedding;
    }

    boolean isReduced() {
        return limit < load.capacity();
    }

    /** With less time left, an operation might end in doubt. It is 0 unless the limit is controlled. */
    long neededNs() {
        return neededNs;
    }

    /** How long an operation takes, by the last answer. */
    long lastOperationNs() {
        return answers.durationNs();
    }

    /** How long operations take, if that has been long for a while; otherwise 0. */
    long lastingOperationNs() {
        return answers.lastingDurationNs();
    }

    /** Comes before an operation of so many keys asks for the limit. {@code startingCount} others have passed, but are not in flight yet. */
    public void beforeStart(final int weight, final int startingCount, final long nowNs) {
        if (nowNs - openUntilNs > 0 && isAdaptive && (!isControlled() || load.inFlight() == 0)) {
            withoutPromptAnswer(weight, startingCount, nowNs);
        }
    }

    private synchronized void withoutPromptAnswer(final int weight, final int startingCount, final long nowNs) {
        tick(nowNs);
        if (isControlled() || nowNs - openUntilNs <= 0) {
            return;
        }
        // So few operations cannot overload the nodes. A quiet client must keep its full window for a burst.
        if (load.inFlight() <= Bound.LOWEST / 2 && !load.hasWaiters()) {
            open(nowNs);
        } else if (stage == Stage.OPEN) {
            stage = Stage.BOUNDED;
            final int starting = load.inFlight() + startingCount + weight;
            limit = bound.begin(starting, recent.count(load.endedCount(), nowNs), nowNs);
        } else if (bound.isBurst(weight, load.hasWaiters(), nowNs)) {
            // It gets the same chance as from an idle client.
            open(nowNs);
        }
    }

    private void open(final long nowNs) {
        open(nowNs, 0);
    }

    private void open(final long nowNs, final long shorterByNs) {
        stage = Stage.OPEN;
        limit = NONE;
        // A burst of large values fills a link within one round trip.
        openUntilNs = nowNs + (size == SizeClass.SMALL ? baseline.usualNs() : 0) + scale.promptNs() - shorterByNs;
        recent.note(load.endedCount(), nowNs);
    }

    /** Whether it needs {@link #onEnd}. While answers are prompt, a few of them tell enough. */
    public boolean wantsEnd(final long nowNs) {
        return nowNs - nextCheckNs >= 0 && isAdaptive;
    }

    boolean hasOperationsInFlight() {
        return load.inFlight() > 0;
    }

    /**
     * Takes the round trip of a request outside the window, which is all that a limit knows before its first answer.
     *
     * @param mayHaveQueued whether that request may have waited behind the client's operations
     */
    synchronized void onRingAnswer(final long rttNs, final boolean mayHaveQueued) {
        if (answers.rttNs() == 0) {
            baseline.lowerTo(rttNs);
            baseline.raiseTo(mayHaveQueued ? 0 : rttNs);
        }
    }

    /** Takes the end of a phase that may not be the last. Only a first phase can show distance before its operation has ended. */
    public void onPhaseEnd(final Flight flight, final long nowNs) {
        if (wantsEnd(nowNs)) {
            takePhase(flight, nowNs);
        }
    }

    private synchronized void takePhase(final Flight flight, final long nowNs) {
        answers.addPhase(flight, baseline.lowestNs(), nowNs);
        if (control != null) {
            control.onPhaseEnd(flight, nowNs);
            follow(control);
            return;
        }
        openIfDistant(flight, nowNs);
        // A small prepare may be quick while accepts are slow.
        if (stage == Stage.OPEN
                && baseline.isPrompt(flight.rttNs(nowNs))
                && flight.rttNs(nowNs) >= answers.rttNs() / 2) {
            open(nowNs);
        }
    }

    private void openIfDistant(final Flight flight, final long nowNs) {
        final long rttNs = flight.rttNs(nowNs);
        if (stage == Stage.BOUNDED && flight.isInFirstPhase() && bound.showsDistance(flight, rttNs)) {
            baseline.raiseTo(rttNs);
            open(nowNs);
        }
    }

    /** Takes the end of an operation. */
    public synchronized void onEnd(final End end, final Flight flight, final long nowNs) {
        final long rttNs = flight.rttNs(nowNs);
        if (end == End.ANSWERED) {
            answers.add(flight, baseline.lowestNs(), nowNs);
            baseline.lowerTo(rttNs);
        }
        endedNs = nowNs;
        if (end == End.FAILED) {
            brokenUntilNs = nowNs + scale.timeoutNs();
        } else if (end != End.ANSWERED && rttNs > scale.horizonNs()) {
            baseline.onTimeout();
        }
        final boolean isInTime = end == End.ANSWERED || end == End.FAILED;
        if (control != null && !isInTime && answers.haveOvertaken(flight)) {
            // Only some nodes are slow or hung. Cuts for the sake of their keys would harm the others.
            return;
        }
        if (control != null) {
            control.tolerate(delayByLargeValuesNs());
            control.onEnd(isInTime, flight, nowNs);
            follow(control);
            tick(nowNs);
        } else if (isInTime) {
            onAnswer(end, flight, nowNs);
        } else if (showsOverload(end, flight, nowNs)) {
            final boolean wasAnswerSlower = answers.rttNs() >= rttNs;
            beginControl(wasAnswerSlower ? answers.rttNs() : rttNs, wasAnswerSlower, nowNs);
        } else if (end == End.TIMED_OUT && isVictimOfBound(flight, nowNs)) {
            limit = bound.approach(load.capacity(), flight.weight());
        }
        if (!isInTime && !isRestOfBurst(flight, nowNs)) {
            shedding.onFailure(flight.timeoutNs(), nowNs);
        }
    }

    /**
     * Whether an operation has timed out in the queue that it met before the first cut, while the nodes still answer others in time. That
     * does not show a lasting overload, so the waiters keep their chance.
     */
    private boolean isRestOfBurst(final Flight flight, final long nowNs) {
        return shedding.controlledNs(flight.sentNs()) < 0 && answers.silenceNs(nowNs) < scale.timeoutNs() / 2;
    }

    private void onAnswer(final End end, final Flight flight, final long nowNs) {
        final long rttNs = flight.rttNs(nowNs);
        openIfDistant(flight, nowNs);
        // Then the bound or the window's full size keeps the delay level, so a level delay shows no distance.
        final boolean holdsCallsBack =
                stage == Stage.BOUNDED && load.hasWaiters() && load.inFlight() >= Math.min(limit, load.capacity()) / 2;
        if (!holdsCallsBack) {
            baseline.observe(rttNs, nowNs);
        }
        if (baseline.isPrompt(rttNs) && !holdsCallsBack) {
            // An answer that is nearly late vouches for a shorter time.
            open(nowNs, Math.max(0, rttNs - baseline.usualNs()) / 2);
            nextCheckNs = nowNs + scale.promptNs() / CHECKS_PER_PROMPT;
        } else if (stage == Stage.BOUNDED) {
            onLateAnswer(end, flight, nowNs);
        }
    }

    private void onLateAnswer(final End end, final Flight flight, final long nowNs) {
        final long horizonNs = new Scale(Math.max(flight.timeoutNs(), scale.timeoutNs())).horizonNs();
        final long durationNs = flight.durationNs(nowNs);
        // The bound itself may keep the delay from rising far. Other clients would then yield, and this one would not.
        final boolean isHeldLevel = load.hasWaiters() && answers.staySlow(nowNs);
        // Several quick phases make a long operation too.
        final boolean isLong = durationNs > horizonNs / 2 && flight.rttNs(nowNs) > horizonNs / 3;
        final boolean showsQueue = answers.keepSlowing() || isHeldLevel || answers.approachTimeout(flight);
        if (isLong && showsQueue && !areLargeValuesToBlame(Long.MAX_VALUE, nowNs)) {
            beginControl(flight.rttNs(nowNs), end == End.ANSWERED, nowNs);
        } else {
            // By Little's law, the nodes have served what was in flight within this duration.
            final double factor = (horizonNs + baseline.lowestNs() * flight.roundTrips(nowNs)) / durationNs;
            limit = bound.approach(flight.inFlight() * factor, flight.weight());
        }
    }

    /**
     * Whether an operation has timed out because it waited for the bound, and not for the nodes. Only answers would otherwise raise the
     * bound, and a distant client gets none while all its operations begin too late.
     */
    private boolean isVictimOfBound(final Flight flight, final long nowNs) {
        return stage == Stage.BOUNDED
                && load.hasWaiters()
                && baseline.isPrompt(flight.rttNs(nowNs))
                && !scale.isHurried(flight.timeoutNs());
    }

    /** Whether a timeout is due to queues at all nodes, and not to an outage, a few slow nodes, or a hurried caller. */
    private boolean showsOverload(final End end, final Flight flight, final long nowNs) {
        final boolean hasLoad = load.inFlight() >= Bound.LOWEST || load.hasWaiters();
        final boolean isOutage = (end == End.NO_QUORUM || nowNs - brokenUntilNs < 0) && answers.haveStopped(nowNs);
        final boolean isHurried = scale.isHurried(flight.timeoutNs())
                && Math.min(answers.silenceNs(nowNs), nowNs - openUntilNs) < scale.timeoutNs();
        final boolean hasOtherCause = isOutage
                || isHurried
                || answers.areSomeTimely(nowNs)
                || areLargeValuesToBlame(LatestAnswers.DRAINING_TIMEOUTS * scale.timeoutNs(), nowNs);
        return stage == Stage.BOUNDED && hasLoad && !baseline.isPrompt(flight.rttNs(nowNs)) && !hasOtherCause;
    }

    /**
     * Whether the large values of this client must yield first, since they have queues and the small calls have not grown. That holds for so
     * long after the large ones have begun to yield.
     */
    private boolean areLargeValuesToBlame(final long forNs, final long nowNs) {
        for (final AdaptiveLimit large : ofLargeValues) {
            if (large.isControlled() ? large.shedding.controlledNs(nowNs) < forNs : large.isClusterBehind()) {
                return !load.hasWaiters();
            }
        }
        return false;
    }

    /**
     * The round trip of a small call that waits on a link behind this client's large values. Fewer small calls would not shorten it. Only
     * the quickest answer of the overload tells how long a large value takes, since the others may contain a queue that small calls have caused.
     */
    private long delayByLargeValuesNs() {
        long delayNs = 0;
        for (final AdaptiveLimit large : ofLargeValues) {
            if (large.isControlled() && large.load.inFlight() > 0) {
                final long onLinkNs = Math.max(0, large.answers.quickestRttNs() - baseline.lowestNs());
                delayNs = Math.max(delayNs, baseline.lowestNs() + onLinkNs * (large.load.inFlight() + 1));
            }
        }
        return delayNs;
    }

    private void beginControl(final long rttNs, final boolean isOfAnswer, final long nowNs) {
        final double rate = Math.max(answers.servedRate(), bound.formerRate());
        shedding.onControl(nowNs);
        answers.forgetQuickest();
        final Aimd.Onset onset =
                new Aimd.Onset(load.inFlight(), rate, rttNs, isOfAnswer, answers.rttNs(), answers.roundTrips());
        control = new Aimd(scale, size, baseline, onset, nowNs);
        follow(control);
        stage = Stage.CONTROLLED;
    }

    private void follow(final Aimd present) {
        limit = present.limit();
        neededNs = present.neededNs();
    }

    /** Opens a controlled limit once no call waits, and none has run out of time for a while. */
    synchronized void tick(final long nowNs) {
        if (control == null) {
            return;
        }
        if (nowNs - endedNs > scale.timeoutNs() && load.hasWaiters() && load.inFlight() >= limit - 1) {
            // Only calls with a longer timeout can hang for so long. They must not keep all others out.
            endedNs = nowNs;
            control.raiseTo(load.inFlight() + 1);
            follow(control);
        }
        waitedNs = load.hasWaiters() ? nowNs : waitedNs;
        // A client whose calls still wait, or whose answers are slow or few, may only have had luck.
        final boolean isSure = nowNs - waitedNs > scale.timeoutNs() / 2
                && control.isIdle()
                && answers.servedRate() * scale.timeoutNs() >= 2 * Bound.LOWEST;
        if (!load.hasWaiters() && shedding.calmNs(nowNs) > (isSure ? 1 : 2) * scale.timeoutNs()) {
            control = null;
            neededNs = 0;
            // The calls that were not sent prove no capacity.
            recent.restart(load.endedCount(), nowNs);
            open(nowNs);
        }
    }
}
