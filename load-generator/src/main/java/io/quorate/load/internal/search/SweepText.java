package io.quorate.load.internal.search;

import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.slo.ResponseTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats a sweep as text, one line per rate. Times are response times of everything that was due, in milliseconds. Threads: any. */
public final class SweepText {

    private static final double[] PERCENTILES = {50, 99, 99.9};
    private static final double PERCENT = 100;
    private static final String CLIENT_COLUMNS = "%7s  %9s  %23s  ";

    private SweepText() {}

    /** {@return the table's header line} */
    public static String header(final boolean hasClients) {
        return header("rate", hasClients);
    }

    /** {@return the lines above the table of closed loops} */
    public static List<String> closedHeader(final boolean hasClients) {
        return List.of(
                "CLOSED LOOPS: these are service times, which hide stalls; use --rates for response times",
                header("in flight", hasClients));
    }

    private static String header(final String first, final boolean hasClients) {
        return String.format(
                Locale.ROOT,
                "%11s  %11s  %9s  %9s  %9s  %9s  %s",
                first,
                "achieved",
                "p50 ms",
                "p99 ms",
                "p99.9 ms",
                "errors",
                (hasClients
                                ? String.format(
                                        Locale.ROOT, CLIENT_COLUMNS, "clients", "conflicts", "slowest client's share")
                                : "")
                        + "verdict");
    }

    /**
     * One load.
     *
     * @return a line below the head
     */
    public static String row(final Probe probe) {
        final Observed observed = probe.observed();
        final long total = ResponseTimes.total(observed, null);
        final List<String> times = new ArrayList<>();
        for (final double percentile : PERCENTILES) {
            times.add(total == 0 ? "-" : ResponseTimes.ms(ResponseTimes.percentile(observed, null, percentile)));
        }
        return String.format(
                Locale.ROOT,
                "%11s  %11s  %9s  %9s  %9s  %9s  %s",
                probe.inFlight() > 0 ? probe.inFlight() : SearchText.rate(probe.rate()),
                SearchText.rate(ResponseTimes.throughput(observed, null)),
                times.get(0),
                times.get(1),
                times.get(2),
                total == 0
                        ? "-"
                        : String.format(
                                Locale.ROOT, "%.3f%%", PERCENT * ResponseTimes.unanswered(observed, null) / total),
                cells(probe.clients()) + verdict(probe));
    }

    private static String cells(final @Nullable ClientShares clients) {
        return clients == null
                ? ""
                : String.format(
                        Locale.ROOT,
                        CLIENT_COLUMNS,
                        clients.count(),
                        Objects.toString(clients.conflicts(), "n/a"),
                        clients.shareText());
    }

    private static String verdict(final Probe probe) {
        if (probe.verdict() != Probe.Verdict.FAIL || probe.early() != Probe.Early.NO) {
            return probe.results().isEmpty() && probe.verdict() == Probe.Verdict.PASS
                    ? "ok"
                    : SearchText.verdict(probe);
        }
        final List<String> missed = new ArrayList<>();
        for (final ObjectiveResult result : probe.results()) {
            if (!result.passed()) {
                missed.add(result.objective().text());
            }
        }
        return "FAIL " + (missed.isEmpty() ? "errors" : String.join(", ", missed));
    }
}
