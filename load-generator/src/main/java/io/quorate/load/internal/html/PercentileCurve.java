package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.quorate.load.internal.record.Histograms;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.HdrHistogram.Histogram;

/**
 * Latency curves over {@code x = 1/(1-p)}, an axis that spreads out the high percentiles. All curves share the same x
 * values.
 *
 * <p>A curve of n samples ends at x = n, with the maximum. Above x = n/10, fewer than ten samples lie beyond the
 * percentile; that boundary is one of the x values too.
 */
final class PercentileCurve {

    private static final int POINTS_PER_DECADE = 32;

    private record Curve(String type, String kind, Histogram times) {}

    private final List<Curve> curves = new ArrayList<>();

    void add(final String type, final String kind, final Histogram times) {
        if (times.getTotalCount() > 0) {
            curves.add(new Curve(type, kind, times));
        }
    }

    JsonObject json() {
        final NavigableSet<Double> xValues = xValues();
        final JsonArray series = new JsonArray();
        for (final Curve curve : curves) {
            final JsonArray ns = new JsonArray();
            for (final double place : xValues) {
                ns.add(at(curve.times, place));
            }
            final JsonObject json = new JsonObject();
            json.addProperty("type", curve.type);
            json.addProperty("kind", curve.kind);
            json.addProperty("count", curve.times.getTotalCount());
            json.add("ns", ns);
            series.add(json);
        }
        final JsonArray x = new JsonArray();
        xValues.forEach(x::add);
        final JsonObject json = new JsonObject();
        json.add("x", x);
        json.add("series", series);
        return json;
    }

    private NavigableSet<Double> xValues() {
        final NavigableSet<Double> xValues = new TreeSet<>();
        long maxCount = 0;
        for (final Curve curve : curves) {
            final long count = curve.times.getTotalCount();
            maxCount = Math.max(maxCount, count);
            xValues.add((double) count);
            xValues.add(Math.max(1, count / (double) Histograms.MIN_SAMPLES_BEYOND));
        }
        for (int i = 0; Math.pow(10, i / (double) POINTS_PER_DECADE) < maxCount; i++) {
            // Rounding shortens the JSON, and costs no accuracy here.
            xValues.add(Math.round(Math.pow(10, i / (double) POINTS_PER_DECADE) * 1e3) / 1e3);
        }
        return xValues;
    }

    private static JsonElement at(final Histogram times, final double place) {
        final long count = times.getTotalCount();
        if (place > count) {
            return JsonNull.INSTANCE;
        }
        final long ns = place == count ? times.getMaxValue() : times.getValueAtPercentile(100 * (1 - 1 / place));
        return new JsonPrimitive(ns);
    }
}
