package io.quorate.load.internal.merge;

import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.recorded.RecordedTimeline;
import io.quorate.load.internal.report.HistogramLog;
import io.quorate.load.internal.report.TimelineLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * The lines of the merged {@code timeline.csv}. Counts are summed per second, generator health is that of the worst shard, and times come
 * from merged histograms.
 *
 * <p><b>Threads.</b> One.
 */
final class MergedTimeline {

    private final NavigableMap<Long, TimelineRow> bySecond = new TreeMap<>();
    private long startMs = Long.MAX_VALUE;
    private long firstAfterWarmup = Long.MAX_VALUE;
    private long lastOfLoad = Long.MIN_VALUE;
    private long due;
    private long sent;

    /**
     * Reads the timelines of all runs.
     *
     * @throws IOException if one is missing or damaged; with a message for people
     */
    static MergedTimeline of(final List<RecordedRun> runs) throws IOException {
        final MergedTimeline merged = new MergedTimeline();
        for (final RecordedRun run : runs) {
            merged.add(run);
        }
        merged.bySecond.forEach(merged::mark);
        return merged;
    }

    private void add(final RecordedRun run) throws IOException {
        final Path file = run.folder().resolve(TimelineLog.FILE);
        if (!Files.isRegularFile(file)) {
            throw new IOException("the run in " + run.folder() + " has lost its " + TimelineLog.FILE
                    + ": restore it, or the merged run would show too little load");
        }
        final Instant startedAt = run.startedAt();
        if (startedAt == null) {
            throw new IOException(
                    "run.json in " + run.folder() + " has startedAt=\"" + Members.text(run.json(), "startedAt")
                            + "\", which is not a time such as 2026-01-02T03:04:05Z: it is damaged");
        }
        long beforeMs = startedAt.toEpochMilli();
        startMs = Math.min(startMs, beforeMs);
        final NavigableMap<Long, TimelineRow> ofRun = new TreeMap<>();
        for (final RecordedTimeline.Row row : run.timeline().rows()) {
            try {
                final long endMs = row.whole("epoch_ms");
                final long second = Seconds.of(Shard.isMerged(run) ? endMs - 1 : beforeMs, endMs);
                ofRun.merge(second, TimelineRow.of(row), TimelineRow::then);
                beforeMs = endMs;
            } catch (final IllegalArgumentException e) {
                throw new IOException(
                        file + ", line " + row.lineNumber() + ": " + e.getMessage()
                                + "; the file is damaged, or another program wrote it",
                        e);
            }
        }
        ofRun.forEach((second, row) -> bySecond.merge(second, row, TimelineRow::plus));
    }

    private void mark(final long second, final TimelineRow row) {
        if (row.phase() != LoadProgress.Phase.WARMUP) {
            firstAfterWarmup = Math.min(firstAfterWarmup, second);
        }
        if (row.phase() == LoadProgress.Phase.LOAD) {
            lastOfLoad = second;
        }
    }

    /** The phase of the merged run. Even if shards started apart, its load lasts from the first to the last second in which any shard measured. */
    private LoadProgress.Phase phase(final long second) {
        if (second < firstAfterWarmup) {
            return LoadProgress.Phase.WARMUP;
        }
        return second <= lastOfLoad ? LoadProgress.Phase.LOAD : LoadProgress.Phase.DRAIN;
    }

    /** Returns all seconds from the first to the last, because a gap would look like a stalled generator. */
    SortedSet<Long> seconds(final SortedSet<Long> ofTimes) {
        final SortedSet<Long> known = new TreeSet<>(bySecond.keySet());
        known.addAll(ofTimes);
        final SortedSet<Long> all = new TreeSet<>();
        if (!known.isEmpty()) {
            for (long second = known.first(); second <= known.last(); second++) {
                all.add(second);
            }
        }
        return all;
    }

    /** When the first shard began, milliseconds since 1970. */
    long startMs() {
        return startMs;
    }

    /** Writes a second into both logs; in order. */
    void write(final long second, final List<Histogram> times, final HistogramLog log, final TimelineLog timeline) {
        for (final Histogram each : times) {
            log.write(each);
            timeline.add(each);
        }
        final TimelineRow row = bySecond.getOrDefault(second, TimelineRow.NOTHING);
        timeline.add(row.fromWarmup());
        due += row.offered();
        sent += row.sent();
        final long endMs = Seconds.startMs(second + 1);
        timeline.line(
                new LoadProgress(
                        phase(second),
                        TimeUnit.MILLISECONDS.toNanos(endMs - startMs),
                        due,
                        sent,
                        row.inFlight(),
                        row.atCap()),
                endMs,
                row.generator());
    }
}
