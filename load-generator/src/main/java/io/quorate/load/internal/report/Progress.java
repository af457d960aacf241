package io.quorate.load.internal.report;

import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.record.Histograms;
import io.quorate.load.internal.record.Times;
import io.quorate.load.internal.record.WarmupEnds;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.target.Outcome;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of a load: a line per second, as text or JSON, or one updating line on a terminal.
 *
 * <p><b>Threads.</b> One.
 */
public final class Progress {

    /** How to show it. */
    public enum Style {
        /** Not at all. */
        OFF,
        /** A line per second. */
        PLAIN,
        /** One line that changes. */
        TERMINAL,
        /** A JSON object per second, each on a line. */
        JSON
    }

    /** Starts the line of a terminal again. */
    public static final String REDRAW = "\r\033[K";

    private static final long WARMUP_LINE_GAP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int P50 = 50;
    private static final int P99 = 99;
    private static final int MS_DIGITS = 3;
    private static final int NS_DIGITS_OF_MS = 6;

    private final PrintStream out;
    private final Style style;
    private final Mix mix;
    private final Histogram[] ok = new Histogram[OperationType.COUNT];
    private long succeededFromWarmup;
    private long failed;
    private long lastElapsedNs;
    private long lastDue;
    private long lastSent;
    private boolean isHeadShown;
    private boolean isLineOpen;

    /**
     * Creates the view.
     *
     * @param mix whose operations to show
     */
    public Progress(final PrintStream out, final Style style, final Mix mix) {
        this.out = out;
        this.style = style;
        this.mix = mix;
        for (int i = 0; i < ok.length; i++) {
            ok[i] = Histograms.empty();
        }
    }

    void add(final Histogram interval) {
        final String tag = interval.getTag();
        for (final OperationType type : OperationType.values()) {
            final String prefix = "rt." + type.label() + ".";
            if (tag.equals(prefix + Outcome.OK.label())) {
                ok[type.ordinal()].add(interval);
            } else if (tag.startsWith(prefix)) {
                failed += interval.getTotalCount();
            }
        }
    }

    void add(final WarmupEnds ends) {
        succeededFromWarmup += ends.succeeded();
        failed += ends.failed();
    }

    void second(final LoadProgress progress) {
        switch (style) {
            case OFF -> {}
            case JSON -> {
                out.println(json(progress));
                out.flush();
            }
            case PLAIN, TERMINAL -> {
                if (progress.phase() == LoadProgress.Phase.WARMUP) {
                    showWarmup(progress);
                } else {
                    show(progress);
                }
            }
        }
        for (final Histogram histogram : ok) {
            histogram.reset();
        }
        succeededFromWarmup = 0;
        failed = 0;
        lastElapsedNs = progress.elapsedNs();
        lastDue = progress.due();
        lastSent = progress.sent();
    }

    /** Those whose operations are shown. */
    Mix mix() {
        return mix;
    }

    /** Returns successes per second since the previous line, or NaN if that is undefined. */
    private double donePerSecond(final LoadProgress progress) {
        long count = succeededFromWarmup;
        for (final Histogram histogram : ok) {
            count += histogram.getTotalCount();
        }
        final double seconds = (progress.elapsedNs() - lastElapsedNs) / (double) TimeUnit.SECONDS.toNanos(1);
        return progress.phase() != LoadProgress.Phase.WARMUP && seconds > 0 ? count / seconds : Double.NaN;
    }

    private String json(final LoadProgress progress) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("t_s", BigDecimal.valueOf(TimeUnit.NANOSECONDS.toMillis(progress.elapsedNs()), MS_DIGITS));
        members.put("phase", progress.phase().name().toLowerCase(Locale.ROOT));
        members.put("offered", progress.due() - lastDue);
        members.put("sent", progress.sent() - lastSent);
        members.put("donePerSecond", donePerSecond(progress));
        members.put("inFlight", progress.inFlight());
        members.put("atCap", progress.atCap());
        members.put("queue", progress.queued());
        final Map<String, Object> operations = new LinkedHashMap<>();
        for (final OperationType type : OperationType.values()) {
            if (mix.includes(type)) {
                final Histogram times = ok[type.ordinal()];
                final Map<String, @Nullable Object> one = new LinkedHashMap<>();
                one.put("done", times.getTotalCount());
                one.put("p50Ms", ms(times, P50));
                one.put("p99Ms", ms(times, P99));
                operations.put(type.label(), one);
            }
        }
        members.put("operations", operations);
        members.put("failed", failed);
        return JsonText.line(members);
    }

    private static @Nullable BigDecimal ms(final Histogram times, final double percentile) {
        return times.getTotalCount() == 0
                ? null
                : BigDecimal.valueOf(times.getValueAtPercentile(percentile), NS_DIGITS_OF_MS);
    }

    /** A warm-up has no times to show. In a log, it needs only a sign of life. */
    private void showWarmup(final LoadProgress progress) {
        if (style == Style.TERMINAL
                || lastElapsedNs == 0
                || progress.elapsedNs() / WARMUP_LINE_GAP_NS > lastElapsedNs / WARMUP_LINE_GAP_NS) {
            print(String.format(
                    Locale.ROOT,
                    "%5.0f s  warmup  %,d sent, %,d in flight",
                    progress.elapsedNs() / 1e9,
                    progress.sent(),
                    progress.inFlight()));
        }
    }

    private void show(final LoadProgress progress) {
        if (!isHeadShown) {
            end();
            out.println(head());
            isHeadShown = true;
        }
        final StringBuilder line = new StringBuilder();
        line.append(String.format(
                Locale.ROOT,
                "%5.0f s  %-7s",
                progress.elapsedNs() / 1e9,
                progress.phase().name().toLowerCase(Locale.ROOT)));
        final double perSecond = donePerSecond(progress);
        final String rate = Double.isNaN(perSecond) ? "-" : String.format(Locale.ROOT, "%,.0f", perSecond);
        line.append(String.format(
                Locale.ROOT,
                " %9s %9s %7s",
                rate,
                String.format(Locale.ROOT, "%,d%s", progress.inFlight(), progress.atCap() ? "*" : ""),
                String.format(Locale.ROOT, "%,d", progress.queued())));
        for (final OperationType type : OperationType.values()) {
            if (mix.includes(type)) {
                line.append(times(ok[type.ordinal()]));
            }
        }
        line.append(String.format(Locale.ROOT, " %7s", String.format(Locale.ROOT, "%,d", failed)));
        print(line.toString());
    }

    private void print(final String line) {
        if (style == Style.TERMINAL) {
            out.print(REDRAW + line);
            isLineOpen = true;
        } else {
            out.println(line);
        }
        out.flush();
    }

    private String head() {
        final StringBuilder line = new StringBuilder(
                String.format(Locale.ROOT, "%7s  %-7s%10s%10s%8s", "time", "phase", "done/s", "in flight", "queue"));
        for (final OperationType type : OperationType.values()) {
            if (mix.includes(type)) {
                line.append(String.format(Locale.ROOT, "%11s%9s", shortName(type) + " p50", "p99 ms"));
            }
        }
        return line.append(String.format(Locale.ROOT, "%8s", "failed")).toString();
    }

    private static String shortName(final OperationType type) {
        return type == OperationType.INCREMENT ? "incr" : type.label();
    }

    private static String times(final Histogram histogram) {
        if (histogram.getTotalCount() == 0) {
            return String.format(Locale.ROOT, "%11s%9s", "-", "-");
        }
        return String.format(
                Locale.ROOT,
                " %10s %8s",
                Times.ms(histogram.getValueAtPercentile(P50)),
                Times.ms(histogram.getValueAtPercentile(P99)));
    }

    void end() {
        if (isLineOpen) {
            out.print(REDRAW);
            out.flush();
            isLineOpen = false;
        }
    }
}
