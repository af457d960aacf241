package io.quorate.load.internal.recorded;

import io.quorate.load.internal.record.Histograms;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/** Checks that histograms have the same buckets, so that they add up without loss. Threads: any. */
final class BucketLayout {

    private static final Histogram OURS = Histograms.empty();

    private BucketLayout() {}

    static void require(final Histogram times) throws DataFormatException {
        if (times.getLowestDiscernibleValue() != OURS.getLowestDiscernibleValue()
                || times.getNumberOfSignificantValueDigits() != OURS.getNumberOfSignificantValueDigits()
                || times.getHighestTrackableValue() != OURS.getHighestTrackableValue()) {
            throw new DataFormatException("its histogram has other buckets (" + shown(times)
                    + ") than this program (" + shown(OURS)
                    + "), so the two cannot be added without loss: use the version that wrote it");
        }
    }

    private static String shown(final Histogram times) {
        return times.getLowestDiscernibleValue() + " to " + times.getHighestTrackableValue() + " ns, "
                + times.getNumberOfSignificantValueDigits() + " digits";
    }
}
