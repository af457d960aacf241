package io.quorate.load.internal.search;

import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.slo.ResponseTimes;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats loads as comma-separated values, one per line. Times are response times of everything that was due. Threads: any. */
public final class ProbeCsv {

    /** The first line. */
    public static final String HEADER =
            "kind,rate_per_s,seconds,achieved_per_s,due,unanswered,p50_ms,p99_ms,p999_ms,verdict,early";

    /** The same for closed loops, whose times are service times. */
    public static final String CLOSED_HEADER = HEADER + ",in_flight";

    /** What follows either header if a load has several clients. */
    public static final String CLIENT_COLUMNS = ",clients,conflicts,slowest_share,fair_share";

    private static final double NS_PER_MS = 1e6;
    static final double P50 = 50;
    static final double P99 = 99;
    static final double P999 = 99.9;

    private ProbeCsv() {}

    /**
     * One load.
     *
     * @return a line; a time is empty where too little was answered for it
     */
    public static String row(final Probe probe) {
        final Observed observed = probe.observed();
        return String.format(
                        Locale.ROOT,
                        "%s,%s,%.3f,%s,%d,%d,%s,%s,%s,%s,%s",
                        lower(probe.kind()),
                        cell(probe.rate(), 3),
                        observed.seconds(),
                        cell(ResponseTimes.throughput(observed, null), 3),
                        ResponseTimes.total(observed, null),
                        ResponseTimes.unanswered(observed, null),
                        ms(observed, P50),
                        ms(observed, P99),
                        ms(observed, P999),
                        lower(probe.verdict()),
                        lower(probe.early()))
                + (probe.inFlight() > 0 ? "," + probe.inFlight() : "")
                + cells(probe.clients());
    }

    private static String cells(final @Nullable ClientShares clients) {
        return clients == null
                ? ""
                : String.format(
                        Locale.ROOT,
                        ",%d,%s,%s,%.6f",
                        clients.count(),
                        Objects.toString(clients.conflicts(), ""),
                        cell(clients.slowestShare(), 6),
                        clients.fairShare());
    }

    private static String cell(final double number, final int digits) {
        return Double.isNaN(number) ? "" : String.format(Locale.ROOT, "%." + digits + "f", number);
    }

    static String lower(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** Null where too little was answered for it. */
    static @Nullable Long timeNs(final Observed observed, final double percentile) {
        final long ns = ResponseTimes.percentile(observed, null, percentile);
        return ns == ResponseTimes.NEVER || ResponseTimes.total(observed, null) == 0 ? null : ns;
    }

    private static String ms(final Observed observed, final double percentile) {
        final Long ns = timeNs(observed, percentile);
        return ns == null ? "" : String.format(Locale.ROOT, "%.6f", ns / NS_PER_MS);
    }
}
