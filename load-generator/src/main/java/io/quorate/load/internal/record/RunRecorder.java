package io.quorate.load.internal.record;

import io.quorate.load.internal.workload.OperationType;
import io.quorate.target.Outcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Records three times of every operation: <i>response</i>, from the intended start to the end; <i>service</i>, from the actual send to the
 * end; <i>wait</i>, from the intended start to the actual send.
 *
 * <p>The tags are {@code rt.TYPE.OUTCOME}, {@code st.TYPE.OUTCOME} and {@code wt.TYPE}, for example {@code rt.get.ok}. An operation belongs to the
 * interval in which it ends.
 *
 * <p><b>Threads.</b> Any number record; one, always the same, ends intervals and reads totals, which hold what ended intervals hold.
 *
 * <p><b>Units.</b> Nanoseconds. <b>Allocation.</b> None once a tag has been seen.
 */
public final class RunRecorder implements Recorded {

    private static final String OK_SUFFIX = "." + Outcome.OK.label();
    private static final double MEDIAN = 50;

    private final TagTable response = new TagTable("rt");
    private final TagTable service = new TagTable("st");
    private final TaggedRecorder[] waits = new TaggedRecorder[OperationType.COUNT];
    private final LongAdder[] absent = new LongAdder[OperationType.COUNT];
    private final LongAdder[] inWindow = new LongAdder[OperationType.COUNT];
    private final AtomicReferenceArray<@Nullable String> examples =
            new AtomicReferenceArray<>(OperationType.COUNT * Outcome.COUNT);
    private final LongAdder failedConditions = new LongAdder();
    private final LongAdder warmupSuccesses = new LongAdder();
    private final LongAdder warmupFailures = new LongAdder();
    private final StepTimes steps;
    private final Hits locks = new Hits();
    private final Hits multiGetKeys = new Hits();
    private final Outages outages = new Outages(System.nanoTime());
    private Pace pace = new Pace(0, 0);
    private long busiestCount;
    private WarmupEnds warmupEndsSoFar = WarmupEnds.NONE;
    private WarmupEnds warmupEnds = WarmupEnds.NONE;

    /** Creates an empty recorder. */
    public RunRecorder() {
        this(new StepTimes(List.of()));
    }

    /** Creates one that also records each step of a load by itself. */
    public RunRecorder(final StepTimes steps) {
        this.steps = steps;
        for (final OperationType type : OperationType.values()) {
            waits[type.ordinal()] = new TaggedRecorder("wt." + type.label());
            absent[type.ordinal()] = new LongAdder();
            inWindow[type.ordinal()] = new LongAdder();
        }
    }

    /**
     * Records an operation that was sent.
     *
     * @param responseNs from its intended start to its end
     * @param serviceNs from its send to its end
     * @param endedInWindow whether it ended before the load's last instant
     */
    public void record(
            final OperationType type,
            final Outcome outcome,
            final long responseNs,
            final long serviceNs,
            final boolean endedInWindow) {
        Outcome tagged = outcome;
        if (outcome == Outcome.ABSENT) {
            absent[type.ordinal()].increment();
            tagged = Outcome.OK;
        }
        if (endedInWindow && outcome.isSuccess()) {
            inWindow[type.ordinal()].increment();
        }
        response.of(type, tagged).record(responseNs);
        service.of(type, tagged).record(serviceNs);
        waits[type.ordinal()].record(responseNs - serviceNs);
        noteFailure(type, outcome, serviceNs);
    }

    /**
     * Takes an operation of the warm-up, whose times do not count.
     *
     * @param serviceNs from its send to its end
     */
    public void recordWarmup(final OperationType type, final Outcome outcome, final long serviceNs) {
        (outcome.isSuccess() ? warmupSuccesses : warmupFailures).increment();
        noteFailure(type, outcome, serviceNs);
    }

    /** Notes that an operation has succeeded at this instant, in the warm-up or later. That tells an overload from an outage. */
    public void noteSuccess(final long endedNs) {
        outages.succeeded(endedNs);
    }

    /** {@return the record of each step} */
    public StepTimes steps() {
        return steps;
    }

    /** {@return the operations that were due in the warm-up, and have ended in the last interval} */
    public WarmupEnds warmupEnds() {
        return warmupEnds;
    }

    /** {@return how many operations were sent and have failed, warm-up included} */
    public long failures() {
        return outages(0, 0).stream()
                .mapToLong(outage -> outage.reads().count() + outage.writes().count())
                .sum();
    }

    private void noteFailure(final OperationType type, final Outcome outcome, final long serviceNs) {
        if (!outcome.isSuccess() && !outcome.isCensored()) {
            final long nowNs = System.nanoTime();
            final boolean isRead = type == OperationType.GET || type == OperationType.MGET;
            outages.failed(isRead, outcome, nowNs - serviceNs, nowNs, successes());
        }
    }

    private long successes() {
        long sum = warmupSuccesses.sum();
        for (final LongAdder count : inWindow) {
            sum += count.sum();
        }
        return sum;
    }

    /**
     * Tells when operations failed, warm-up included.
     *
     * @param startNs the start of the run, on the clock of {@link System#nanoTime}
     * @param endNs the end of its load
     * @return the outages, in order
     */
    public List<Outage> outages(final long startNs, final long endNs) {
        return outages.list(startNs, endNs, successes());
    }

    /**
     * Counts an operation that succeeded within the load, without its times. Those of the warm-up belong to the rate too,
     * because as many of the load's own end after it.
     */
    public void countInWindow(final OperationType type) {
        inWindow[type.ordinal()].increment();
    }

    /**
     * Records an operation that was due and never sent.
     *
     * @param type what it would have done
     * @param outcome why it was not
     * @param soFarNs from its intended start to now
     */
    public void recordNotSent(final OperationType type, final Outcome outcome, final long soFarNs) {
        response.of(type, outcome).record(soFarNs);
    }

    /**
     * Keeps the first message of a kind of failure.
     *
     * @param message what happened, for people
     */
    public void example(final OperationType type, final Outcome outcome, final String message) {
        final int i = type.ordinal() * Outcome.COUNT + outcome.ordinal();
        if (examples.get(i) == null) {
            examples.compareAndSet(i, null, message);
        }
    }

    @Override
    public void endInterval(final IntervalSink sink) {
        final WarmupEnds soFar = new WarmupEnds(warmupSuccesses.sum(), warmupFailures.sum());
        warmupEnds = soFar.minus(warmupEndsSoFar);
        warmupEndsSoFar = soFar;
        response.endInterval(sink);
        pace = new Pace(0, 0);
        busiestCount = 0;
        service.endInterval(interval -> {
            notePace(interval);
            sink.onInterval(interval);
        });
        for (final TaggedRecorder wait : waits) {
            TagTable.endInterval(wait, sink);
        }
    }

    private void notePace(final Histogram times) {
        if (times.getTag().endsWith(OK_SUFFIX)) {
            final long count = times.getTotalCount();
            pace = new Pace(
                    pace.succeeded() + count,
                    count > busiestCount ? times.getValueAtPercentile(MEDIAN) : pace.medianServiceNs());
            busiestCount = Math.max(busiestCount, count);
        }
    }

    /** {@return how fast the target was in the last interval that has ended} */
    public Pace pace() {
        return pace;
    }

    @Override
    public void forEachTotal(final Consumer<Histogram> visitor) {
        response.forEachTotal(visitor);
        service.forEachTotal(visitor);
        for (final TaggedRecorder wait : waits) {
            visitor.accept(wait.total());
        }
    }

    /**
     * Response times of one type and outcome, as far as intervals have ended.
     *
     * @param outcome the outcome; what was absent is with {@link Outcome#OK}
     * @return the times, null if there are none
     */
    public @Nullable Histogram response(final OperationType type, final Outcome outcome) {
        return response.total(type, outcome);
    }

    /**
     * Service times of one type and outcome, as far as intervals have ended.
     *
     * @param outcome the outcome; what was absent is with {@link Outcome#OK}
     * @return the times, null if there are none
     */
    public @Nullable Histogram service(final OperationType type, final Outcome outcome) {
        return service.total(type, outcome);
    }

    /**
     * Wait times of one type, as far as intervals have ended.
     *
     * @return the times, possibly empty
     */
    public Histogram waits(final OperationType type) {
        return waits[type.ordinal()].total();
    }

    /**
     * How many operations succeeded because there was nothing to find.
     *
     * @return count
     */
    public long absent(final OperationType type) {
        return absent[type.ordinal()].sum();
    }

    /**
     * How many operations succeeded within the load, whenever they began.
     *
     * @return count
     */
    public long succeededInWindow(final OperationType type) {
        return inWindow[type.ordinal()].sum();
    }

    /**
     * Returns the first error message of a kind.
     *
     * @return the message, null if there was none
     */
    public @Nullable String example(final OperationType type, final Outcome outcome) {
        return examples.get(type.ordinal() * Outcome.COUNT + outcome.ordinal());
    }

    /** Counts a compare-and-set that changed nothing. It is recorded as a success too. */
    public void countFailedCondition() {
        failedConditions.increment();
    }

    /** {@return how many compare-and-sets changed nothing} */
    public long failedConditions() {
        return failedConditions.sum();
    }

    /** {@return the measured locks that were tried and won} */
    public Hits locks() {
        return locks;
    }

    /** {@return the keys that successful, measured multi-gets have asked for and found} */
    public Hits multiGetKeys() {
        return multiGetKeys;
    }
}
