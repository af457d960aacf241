package io.quorate.load.internal.report;

import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.health.GeneratorHealth;
import io.quorate.load.internal.record.Recorded;
import io.quorate.load.internal.workload.Mix;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Does what a {@link RunReport} does each second, and discards it. So that code is compiled before a measurement.
 *
 * <p><b>Threads.</b> One.
 */
public final class ReportRehearsal implements AutoCloseable {
    /** A run also reports the times of its replicas. */
    private static final int REPORTS_PER_TAG = 3;

    private final HistogramLog log = new HistogramLog(new FaultKeeper(OutputStream.nullOutputStream()));
    private final TimelineLog timeline;
    private final Progress progress;
    private final GeneratorHealth health;

    /** Starts to watch the generator's health. */
    public ReportRehearsal(final Mix mix) {
        timeline = new TimelineLog(OutputStream.nullOutputStream(), mix.included());
        progress = new Progress(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                Progress.Style.PLAIN,
                mix);
        health = GeneratorHealth.start();
    }

    /**
     * Ends an interval.
     *
     * @param now how far it is
     */
    public void second(final Recorded recorded, final LoadProgress now) {
        recorded.endInterval(this::report);
        health.sample(this::report);
        timeline.line(now, System.currentTimeMillis(), Map.of());
        progress.second(now);
    }

    private void report(final Histogram interval) {
        for (int i = 0; i < REPORTS_PER_TAG; i++) {
            log.write(interval);
            timeline.add(interval);
            progress.add(interval);
        }
    }

    @Override
    public void close() {
        health.close();
    }
}
