package io.quorate.load.internal.slo;

import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.target.Outcome;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The data of a load that objectives need.
 *
 * <p><b>Threads.</b> One. <b>Units.</b> Nanoseconds in histograms, else seconds.
 */
public interface Observed {

    /**
     * Response times of successful operations.
     *
     * @return only to be read
     */
    Histogram answered(OperationType type);

    /** Operations that failed, did not end, or were never sent. */
    long unanswered(OperationType type);

    /** Operations that succeeded within the load, whenever they began. */
    long answeredInWindow(OperationType type);

    /** {@return the measured time so far, in seconds} */
    double seconds();

    /** {@return a small copy, which does not keep the recorder of a finished load alive} */
    default Observed finished() {
        return new FinishedLoad(this);
    }

    /**
     * Returns a view of a recorder's finished intervals.
     *
     * @param recorder where the operations are recorded; a later look sees what has been added
     * @param seconds how long the load has been measured
     * @return a view of it
     */
    static Observed of(final RunRecorder recorder, final double seconds) {
        return of(recorder::response, recorder::succeededInWindow, seconds);
    }

    /**
     * Returns a view of recorded times.
     *
     * @param response response times of a type that ended in one way, null if there are none
     * @param succeededInWindow operations of a type that succeeded within the load
     * @param seconds how long the load was measured
     * @return a view of it
     */
    static Observed of(
            final BiFunction<OperationType, Outcome, @Nullable Histogram> response,
            final ToLongFunction<OperationType> succeededInWindow,
            final double seconds) {
        return new RecordedLoad(response, succeededInWindow, seconds);
    }

    /**
     * Several loads as if they were one, as long as all of them together.
     *
     * @return a view of them
     */
    static Observed pooled(final List<Observed> loads) {
        return new PooledLoad(List.copyOf(loads));
    }
}
