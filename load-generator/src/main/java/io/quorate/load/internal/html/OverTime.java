package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.load.internal.record.WarmupEnds;
import io.quorate.load.internal.recorded.Interval;
import io.quorate.load.internal.recorded.RecordedTimeline;
import io.quorate.load.internal.report.TimelineLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** The data of the "Over time" charts: per time bin, the operations by outcome and the response times by type. */
final class OverTime {

    private static final int MAX_BINS = 600;
    private static final double MS_PER_S = 1e3;
    private static final String END_MS = "epoch_ms";

    /** The log and the timeline may round the end of an interval differently. */
    private static final int ROUNDING_MS = 2;

    private final TimeBins bins;
    private final Map<String, PercentileSeries> responses = new TreeMap<>();
    private final long[] succeeded;
    private final Map<String, long[]> failed = new TreeMap<>();

    private OverTime(final TimeBins bins) {
        this.bins = bins;
        this.succeeded = new long[bins.count()];
    }

    static OverTime of(final List<Interval> measured, final RecordedTimeline timeline) {
        final OverTime course = new OverTime(TimeBins.of(measured, MAX_BINS));
        if (course.bins.count() > 0) {
            measured.forEach(course::add);
            timeline.rows().forEach(course::add);
        }
        return course;
    }

    /**
     * Drops the warm-up. Its intervals hold only the generator's own measurements, and would show as zero throughput. An interval after it may
     * have no measured operation either, if the target still works off those of the warm-up.
     */
    static List<Interval> measured(final List<Interval> intervals, final RecordedTimeline timeline) {
        final double firstBusyEndMs = timeline.rows().stream()
                .filter(OverTime::hasWarmupEnds)
                .mapToDouble(row -> row.number(END_MS))
                .findFirst()
                .orElse(Double.POSITIVE_INFINITY);
        int first = 0;
        while (first < intervals.size()
                && intervals.get(first).endMs() < firstBusyEndMs - ROUNDING_MS
                && intervals.get(first).tags().stream().allMatch(tag -> TagName.of(tag) == null)) {
            first++;
        }
        return intervals.subList(first, intervals.size());
    }

    private static boolean hasWarmupEnds(final RecordedTimeline.Row row) {
        return !TimelineLog.warmupEndsOf(row).equals(WarmupEnds.NONE) && !Double.isNaN(row.number(END_MS));
    }

    private void add(final RecordedTimeline.Row row) {
        if (hasWarmupEnds(row)) {
            final WarmupEnds ends = TimelineLog.warmupEndsOf(row);
            // The middle of the row's second, as for the intervals of the log.
            final int bin = bins.at((long) (row.number(END_MS) - MS_PER_S / 2));
            succeeded[bin] += ends.succeeded();
            if (ends.failed() > 0) {
                failed.computeIfAbsent("due in the warm-up", cause -> new long[bins.count()])[bin] += ends.failed();
            }
        }
    }

    private void add(final Interval interval) {
        final int bin = bins.at((interval.startMs() + interval.endMs()) / 2);
        for (final String tag : interval.tags()) {
            final TagName name = TagName.of(tag);
            if (name != null && name.isResponse()) {
                add(bin, name, interval.times(tag));
            }
        }
    }

    private void add(final int bin, final TagName name, final Histogram times) {
        if (name.isSuccess()) {
            succeeded[bin] += times.getTotalCount();
        } else if (name.isFailure()) {
            failed.computeIfAbsent(name.outcome(), cause -> new long[bins.count()])[bin] += times.getTotalCount();
        }
        if (!name.isFailure()) {
            responses
                    .computeIfAbsent(name.type(), type -> new PercentileSeries(bins))
                    .add(bin, times);
        }
    }

    /** Seconds are counted from {@code originMs}. */
    JsonObject json(final long originMs) {
        final JsonObject json = edges(bins, originMs);
        json.add("succeeded", array(succeeded));
        final JsonArray causes = new JsonArray();
        failed.forEach((cause, counts) -> {
            final JsonObject failure = new JsonObject();
            failure.addProperty("cause", cause);
            failure.add("counts", array(counts));
            causes.add(failure);
        });
        json.add("failed", causes);
        final JsonArray types = new JsonArray();
        responses.forEach((type, line) -> {
            final JsonObject response = line.json();
            response.addProperty("type", type);
            types.add(response);
        });
        json.add("response", types);
        return json;
    }

    static JsonObject edges(final TimeBins bins, final long originMs) {
        final JsonArray from = new JsonArray();
        final JsonArray to = new JsonArray();
        for (int i = 0; i < bins.count(); i++) {
            from.add((bins.startOf(i) - originMs) / MS_PER_S);
            to.add((bins.endOf(i) - originMs) / MS_PER_S);
        }
        final JsonObject json = new JsonObject();
        json.add("from", from);
        json.add("to", to);
        return json;
    }

    private static JsonArray array(final long[] values) {
        final JsonArray array = new JsonArray();
        for (final long value : values) {
            array.add(value);
        }
        return array;
    }
}
