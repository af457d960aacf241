package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.load.internal.record.Histograms;
import org.HdrHistogram.Histogram;

/** Formats times as percentiles, marked as in the printed summary. Units: nanoseconds. */
final class TimesJson {

    static final double[] PERCENTILES = {50, 90, 99, 99.9, 99.99};

    private static final String LOWER_BOUND = ">=";
    private static final String FEW_SAMPLES = "~";

    private TimesJson() {}

    /**
     * {@code shortestOpenNs} is the shortest time of an unfinished operation, or {@link Long#MAX_VALUE} if there is
     * none.
     */
    static JsonObject of(final Histogram times, final long shortestOpenNs) {
        final long total = times.getTotalCount();
        final JsonArray ns = new JsonArray();
        final JsonArray marks = new JsonArray();
        if (total > 0) {
            for (final double percentile : PERCENTILES) {
                final long value = times.getValueAtPercentile(percentile);
                final boolean hasFewSamples = total * (100 - percentile) / 100 < Histograms.MIN_SAMPLES_BEYOND;
                ns.add(value);
                marks.add(shortestOpenNs <= value ? LOWER_BOUND : hasFewSamples ? FEW_SAMPLES : "");
            }
            ns.add(times.getMaxValue());
            marks.add(shortestOpenNs <= times.getMaxValue() ? LOWER_BOUND : "");
        }
        final JsonObject json = new JsonObject();
        json.addProperty("count", total);
        json.add("ns", ns);
        json.add("marks", marks);
        return json;
    }
}
