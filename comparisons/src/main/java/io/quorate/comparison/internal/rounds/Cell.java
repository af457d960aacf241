package io.quorate.comparison.internal.rounds;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One side under one load, with what {@link Rounds} has measured of it.
 *
 * @param <S> a measurement
 */
public final class Cell<S extends Cell.Sample> {

    /** One measurement. Its members go into the results. */
    public interface Sample {
        /** {@return the throughput} */
        double opsPerSecond();
    }

    /**
     * Runs the load.
     *
     * @param <S> a measurement
     */
    public interface Probe<S> {
        /** Throws {@link Failed} if another attempt may succeed. Any other exception ends the comparison. */
        S measure(Duration length) throws IOException, InterruptedException;
    }

    /** A measurement has failed, for example because the machine stalled. */
    public static final class Failed extends IOException {
        private static final long serialVersionUID = 1;

        /** Says why. */
        public Failed(final String reason) {
            super(reason);
        }
    }

    private final String op;
    private final String side;
    private final int inFlight;
    private final Probe<S> probe;
    private final List<S> samples = new ArrayList<>();
    private int repeatCount;
    private boolean hasFailed;
    private @Nullable WarmUp warmUp;

    /** Measures nothing yet. */
    public Cell(final String op, final String side, final int inFlight, final Probe<S> probe) {
        this.op = op;
        this.side = side;
        this.inFlight = inFlight;
        this.probe = probe;
    }

    /** {@return the operation or workload} */
    public String op() {
        return op;
    }

    /** {@return the name of the client or cluster} */
    public String side() {
        return side;
    }

    /** {@return the number of operations in flight} */
    public int inFlight() {
        return inFlight;
    }

    /** {@return whether a measurement has failed twice, so that there is no result} */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** {@return a number of each round} */
    public double[] values(final ToDoubleFunction<S> what) {
        return samples.stream().mapToDouble(what).toArray();
    }

    /** {@return the median of the rounds} */
    public double median(final ToDoubleFunction<S> what) {
        return Spread.of(values(what)).median();
    }

    /** {@return the cell of a side under the same load} */
    public Cell<S> beside(final String otherSide, final List<Cell<S>> cells) {
        return cells.stream()
                .filter(other -> other.side.equals(otherSide) && other.op.equals(op) && other.inFlight == inFlight)
                .findFirst()
                .orElseThrow();
    }

    /** {@return its throughput relative to another cell's, within each round} */
    public Spread relativeTo(final Cell<S> reference) {
        return Spread.ofRatios(values(Sample::opsPerSecond), reference.values(Sample::opsPerSecond));
    }

    /** {@return a new row for the results} */
    public Map<String, Object> row() {
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put("op", op);
        row.put("side", side);
        row.put("inFlight", inFlight);
        row.put("repeated", repeatCount);
        if (warmUp != null) {
            row.put("warmUp", warmUp);
        }
        if (hasFailed) {
            row.put("failed", true);
        }
        row.put("samples", hasFailed ? List.of() : samples);
        return row;
    }

    /** Runs the load without keeping the result. Returns the throughput, or 0 after a failure. */
    double warm(final Duration length) throws IOException, InterruptedException {
        final S sample = tryMeasure(length, "failed while warming up");
        return sample == null ? 0 : sample.opsPerSecond();
    }

    void warmed(final WarmUp outcome) {
        warmUp = outcome;
    }

    /** Repeats a failed measurement once, so that one stall does not cost the whole comparison. */
    void measure(final Duration length) throws IOException, InterruptedException {
        if (hasFailed) {
            return;
        }
        S sample = tryMeasure(length, "FAILED");
        if (sample == null) {
            repeatCount++;
            sample = tryMeasure(length, "FAILED");
        }
        if (sample == null) {
            hasFailed = true;
        } else {
            samples.add(sample);
        }
    }

    private @Nullable S tryMeasure(final Duration length, final String label) throws IOException, InterruptedException {
        try {
            return probe.measure(length);
        } catch (final Failed e) {
            System.out.printf("%s: %s of %s with %d in flight: %s%n", label, op, side, inFlight, e.getMessage());
            return null;
        }
    }
}
