package io.quorate.load.internal.report;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.record.Figure;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How the clients of a load have fared against each other, in the measurement.
 *
 * @param succeeded operations, for each client
 * @param conflicts rounds on atomic keys that were lost to a rival; null if the target has no such count
 * @param slowestShare the part of all successes, 0 to 1, of the client that is furthest below its fair share; NaN if nothing succeeded
 * @param fairShare what that client would have if all were equally fast
 */
public record ClientShares(List<Long> succeeded, @Nullable Long conflicts, double slowestShare, double fairShare) {
    /** Its name in {@code run.json}, and in each load of a sweep or search. */
    public static final String MEMBER = "clients";

    private static final double PERCENT = 100;

    /** Copies the list. */
    public ClientShares {
        succeeded = List.copyOf(succeeded);
    }

    /** Finds the slowest client. */
    public static ClientShares of(final LoadPlan plan, final List<Long> succeeded, final @Nullable Long conflicts) {
        final long total = succeeded.stream().mapToLong(Long::longValue).sum();
        final int slowest = IntStream.range(0, succeeded.size())
                .boxed()
                .min(Comparator.comparingDouble(client -> succeeded.get(client) / fairShareOf(plan, client)))
                .orElseThrow();
        return new ClientShares(
                succeeded, conflicts, (double) succeeded.get(slowest) / total, fairShareOf(plan, slowest));
    }

    /** In a closed loop, some clients may have one more operation in flight than the others. */
    private static double fairShareOf(final LoadPlan plan, final int client) {
        return plan.closed()
                ? (double) LoadPlan.partOf(plan.maxInFlight(), client, plan.clients()) / plan.maxInFlight()
                : 1.0 / plan.clients();
    }

    /** {@return the number of clients} */
    public int count() {
        return succeeded.size();
    }

    /** {@return the members of its JSON object} */
    public Map<String, @Nullable Object> members() {
        final Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members.put("count", count());
        members.put("conflicts", conflicts);
        members.put("slowestShare", slowestShare);
        members.put("fairShare", fairShare);
        members.put("succeeded", succeeded);
        return members;
    }

    /** {@return its line in a summary} */
    public String line() {
        return String.format(
                Locale.ROOT,
                "clients: %d, conflicts: %s, slowest client's share: %s",
                count(),
                conflicts == null ? "not applicable" : String.format(Locale.ROOT, "%,d", conflicts),
                shareText());
    }

    /** {@return the slowest client's share, beside its fair one} */
    public String shareText() {
        return Figure.text("%.2f%%", PERCENT * slowestShare) + Figure.text(" (fair: %.2f%%)", PERCENT * fairShare);
    }
}
