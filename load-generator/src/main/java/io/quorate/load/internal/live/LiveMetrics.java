package io.quorate.load.internal.live;

import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.node.internal.metrics.LoadEndpoint.Family;
import io.quorate.node.internal.metrics.LoadEndpoint.Numbers;
import io.quorate.node.internal.metrics.LoadEndpoint.Sample;
import io.quorate.node.internal.metrics.LoadEndpoint.Spread;
import io.quorate.node.internal.metrics.LoadEndpoint.Times;
import io.quorate.target.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a load, taken once a second from what the run records anyway. Operations cost no more with them.
 *
 * <p><b>Threads.</b> The thread that ends intervals updates; any reads.
 */
public final class LiveMetrics {

    private static final double NS_PER_S = 1e9;
    private static final String OPERATION = "operation";
    private static final List<Double> BOUNDS_S = List.of(
            0.00005, 0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0,
            10.0);

    private final RunRecorder recorder;
    private final Mix mix;
    private volatile List<Family> families = List.of();

    /**
     * Creates the metrics of a load that has not begun.
     *
     * @param recorder the times of its operations
     */
    public LiveMetrics(final RunRecorder recorder, final Mix mix) {
        this.recorder = recorder;
        this.mix = mix;
        update(new LoadProgress(LoadProgress.Phase.WARMUP, 0, 0, 0, 0, false), 0);
    }

    /** {@return the metrics as of the last update} */
    public List<Family> families() {
        return families;
    }

    /**
     * Takes the interval that has just ended.
     *
     * @param now how far the load is
     * @param violations how many reads have been wrong
     */
    public void update(final LoadProgress now, final long violations) {
        families = List.of(
                counter("due", "Operations that were due, warm-up included.", now.due()),
                counter("sent", "Operations that were sent, warm-up included.", now.sent()),
                counter("violations", "Reads and counters that broke the promise of the target.", violations),
                gauge("in_flight", "Operations that were sent and have not ended.", now.inFlight()),
                gauge("queued", "Operations that are due and have not been sent.", now.queued()),
                new Numbers("quorate_load_operations_total", "Measured operations that have ended.", outcomes()),
                times(
                        "response",
                        "Time from the intended start to the end of successful operations.",
                        recorder::response),
                times("service", "Time from the send to the end of successful operations.", recorder::service));
    }

    private static Family counter(final String name, final String help, final long value) {
        return gauge(name + "_total", help, value);
    }

    private static Family gauge(final String name, final String help, final long value) {
        return new Numbers("quorate_load_" + name, help, List.of(new Sample(Map.of(), value)));
    }

    /** Every outcome is there from the start, so that the rate of the first errors is right. */
    private List<Sample> outcomes() {
        final List<Sample> samples = new ArrayList<>();
        for (final OperationType type : mix.included()) {
            for (final Outcome outcome : Outcome.values()) {
                if (outcome != Outcome.ABSENT) {
                    final Histogram times = recorder.response(type, outcome);
                    samples.add(new Sample(
                            Map.of(OPERATION, type.label(), "outcome", outcome.label()),
                            times == null ? 0 : times.getTotalCount()));
                }
            }
        }
        return samples;
    }

    private Family times(
            final String name,
            final String help,
            final BiFunction<OperationType, Outcome, @Nullable Histogram> source) {
        return new Times(
                "quorate_load_" + name + "_seconds",
                help,
                BOUNDS_S,
                mix.included().stream()
                        .map(type -> spread(type, source.apply(type, Outcome.OK)))
                        .toList());
    }

    private static Spread spread(final OperationType type, final @Nullable Histogram times) {
        final long[] counts = new long[BOUNDS_S.size() + 1];
        double sumS = 0;
        int bucket = 0;
        for (final HistogramIterationValue each :
                times == null ? List.<HistogramIterationValue>of() : times.recordedValues()) {
            final double seconds = each.getValueIteratedTo() / NS_PER_S;
            while (bucket < BOUNDS_S.size() && seconds > BOUNDS_S.get(bucket)) {
                bucket++;
            }
            counts[bucket] += each.getCountAtValueIteratedTo();
            sumS += seconds * each.getCountAtValueIteratedTo();
        }
        return new Spread(
                Map.of(OPERATION, type.label()), Arrays.stream(counts).boxed().toList(), sumS);
    }
}
