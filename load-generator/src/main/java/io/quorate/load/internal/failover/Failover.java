package io.quorate.load.internal.failover;

import io.quorate.load.internal.check.LostWrites;
import io.quorate.load.internal.record.Outage;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a run tells of its outages, as text and as JSON.
 *
 * @param commands what came of the user's commands
 * @param outages when operations failed
 * @param overloads when the client held operations back, since the cluster served at its capacity
 * @param loss what that has cost
 * @param failedInWarming operations that failed before the start of the run, in the warming of {@code --warmup auto}
 * @param unanswered measured operations that were never sent or did not finish, which are part of no outage
 */
public record Failover(
        List<CommandEnd> commands,
        List<Outage> outages,
        List<Outage> overloads,
        Loss loss,
        long warmupNs,
        long failedInWarming,
        long unanswered) {

    /** Its member in {@code run.json}. */
    public static final String MEMBER = "failover";

    /** The member below it that has the counts of {@link Counted}. */
    public static final String LOST_WRITES = "lostWrites";

    private static final int MAX_OUTAGES_SHOWN = 5;
    private static final double NS_PER_S = 1e9;

    /** What is known of lost writes. */
    public sealed interface Loss {}

    /**
     * The run could tell.
     *
     * @param writes what its reads have found, during the load and after it
     * @param keysReadBack keys that were read after the load
     * @param unread why not all were; null if they were
     * @param isPartial whether the check has gaps
     */
    public record Counted(
            LostWrites writes, int keysReadBack, @Nullable String unread, boolean isPartial) implements Loss {}

    /**
     * The run could not tell.
     *
     * @param reason why, for people
     */
    public record NotCounted(String reason) implements Loss {}

    /** {@return its part of the run's result} */
    public LoadVerdict verdict() {
        return LoadVerdict.CLEAN
                .with(
                        Trouble.LOST_WRITES,
                        loss instanceof Counted counted ? counted.writes().count() : 0)
                .with(Trouble.OUTAGES, outages.size())
                .with(Trouble.OUTAGES, failedInWarming > 0)
                .with(Trouble.AT_CAPACITY, !overloads.isEmpty())
                .with(Trouble.FAILED_COMMANDS, commands.stream().anyMatch(command -> command.problem() != null));
    }

    /** {@return the lines of the summary} */
    public List<String> lines() {
        final List<String> lines = new ArrayList<>();
        if (loss instanceof Counted counted) {
            lines.add(line(counted));
        } else if (loss instanceof NotCounted unknown) {
            lines.add("acknowledged writes lost: not counted, because " + unknown.reason());
        }
        lines.addAll(outageLines());
        return lines;
    }

    /** {@return those about outages and commands} */
    public List<String> outageLines() {
        final List<String> lines = new ArrayList<>();
        if (failedInWarming > 0) {
            lines.add(String.format(
                    Locale.ROOT, "outage in the warming, before the load: operations failed (%,d)", failedInWarming));
        }
        final boolean isUnexplained = outages.isEmpty() && overloads.isEmpty();
        if (isUnexplained && unanswered > 0) {
            lines.add(String.format(
                    Locale.ROOT, "possible outage: operations were never sent or did not finish (%,d)", unanswered));
        } else if (isUnexplained && failedInWarming == 0) {
            lines.add("no outage: no operation failed");
        }
        outages.stream().limit(MAX_OUTAGES_SHOWN).map(this::line).forEach(lines::add);
        if (outages.size() > MAX_OUTAGES_SHOWN) {
            lines.add(String.format(
                    Locale.ROOT, "  and %,d more outages in run.json", outages.size() - MAX_OUTAGES_SHOWN));
        }
        if (!overloads.isEmpty()) {
            lines.add(overloadLine());
        }
        for (final CommandEnd command : commands) {
            lines.add("at " + seconds(command.atNs()) + ": " + command.name() + " "
                    + (command.problem() == null ? "succeeded" : command.problem()));
        }
        return lines;
    }

    private String overloadLine() {
        final long notSent = overloads.stream().mapToLong(Outage::notSent).sum();
        final long failed = overloads.stream()
                .mapToLong(each -> each.reads().count() + each.writes().count())
                .sum();
        return String.format(
                Locale.ROOT,
                "overload from %s on: the cluster kept serving at its capacity; %,d operations were not sent, and %,d failed otherwise;"
                        + " service times include the wait for the client's send window",
                seconds(overloads.get(0).beganNs()),
                notSent,
                failed - notSent);
    }

    private String line(final Outage outage) {
        return "outage at " + seconds(outage.beganNs()) + ": " + text("writes", outage.writes()) + ", "
                + text("reads", outage.reads())
                + (outage.beganNs() < warmupNs ? "; it began in the warm-up, which the table leaves out" : "")
                + (outage.isOver() ? "" : "; the load did not see it end");
    }

    private static String text(final String what, final Outage.Failures failures) {
        return failures.count() == 0
                ? "no " + what + " failed"
                : String.format(
                        Locale.ROOT, "%s failed for %s (%,d)", what, seconds(failures.forNs()), failures.count());
    }

    private static String line(final Counted counted) {
        final String count = line(counted.writes(), counted.isPartial());
        return counted.keysReadBack() == 0
                ? count
                : String.format(
                        Locale.ROOT,
                        "%s; %,d keys read back after the load%s",
                        count,
                        counted.keysReadBack(),
                        counted.unread() == null ? "" : ", but not all");
    }

    /**
     * Formats a count.
     *
     * @param lost of one run, or of all its shards
     * @param isPartial whether the check has gaps
     */
    public static String line(final LostWrites lost, final boolean isPartial) {
        return "acknowledged writes lost: "
                + (lost.count() == 0
                        ? "none found" + (isPartial ? " in what was checked" : "")
                        : String.format(
                                Locale.ROOT,
                                "at least %,d (%,d missing, %,d came back old%s)",
                                lost.count(),
                                lost.missing(),
                                lost.old(),
                                lost.counters() == 0
                                        ? ""
                                        : String.format(Locale.ROOT, ", %,d counters went back", lost.counters())));
    }

    private static String seconds(final long ns) {
        return String.format(Locale.ROOT, "%.2f s", ns / NS_PER_S);
    }

    /** {@return the members for {@code run.json}} */
    public Map<String, Object> members() {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("commands", commands.stream().map(Failover::members).toList());
        members.put("outages", outages.stream().map(outage -> members(outage)).toList());
        members.put("overloads", overloads.stream().map(each -> members(each)).toList());
        members.put("failedInWarming", failedInWarming);
        members.put("unanswered", unanswered);
        if (loss instanceof Counted counted) {
            final Map<String, Object> lost = new LinkedHashMap<>();
            lost.put("count", counted.writes().count());
            lost.put("missing", counted.writes().missing());
            lost.put("old", counted.writes().old());
            lost.put("counters", counted.writes().counters());
            lost.put("keysReadBack", counted.keysReadBack());
            members.put(LOST_WRITES, lost);
            if (counted.unread() != null) {
                members.put("unread", counted.unread());
            }
        } else if (loss instanceof NotCounted unknown) {
            members.put("notCounted", unknown.reason());
        }
        return members;
    }

    private static Map<String, Object> members(final CommandEnd command) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("name", command.name());
        members.put("atNs", command.atNs());
        if (command.problem() != null) {
            members.put("problem", command.problem());
        }
        return members;
    }

    private Map<String, Object> members(final Outage outage) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("beganNs", outage.beganNs());
        members.put("inWarmup", outage.beganNs() < warmupNs);
        members.put("over", outage.isOver());
        members.put("notSent", outage.notSent());
        members.put("writes", members(outage.writes()));
        members.put("reads", members(outage.reads()));
        return members;
    }

    private static Map<String, Object> members(final Outage.Failures failures) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("failed", failures.count());
        if (failures.count() > 0) {
            members.put("fromNs", failures.fromNs());
            members.put("forNs", failures.forNs());
        }
        return members;
    }
}
