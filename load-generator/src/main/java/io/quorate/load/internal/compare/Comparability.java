package io.quorate.load.internal.compare;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.quorate.load.internal.config.LaterOptions;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.recorded.RecordedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that runs differ only in what is being compared: the program and the cluster's state.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Comparability {

    /** Options that may differ. The servers' addresses may, but not their number. */
    private static final Set<String> FREE = Set.of(
            "target",
            "plugin-path",
            "key-prefix",
            "out",
            "name",
            "progress",
            "quiet",
            "duration",
            "slo",
            "config",
            "prometheus",
            "otlp",
            "run-id");

    private static final List<String> MACHINE = List.of(
            "java", "vm", "jvm", "os", "kernel", "arch", "processors", "maxHeapBytes", "cpu", "cpuModel", "host", "gc");

    /** Addresses, of which only the number counts, and what stands around them in a URL. */
    private static final Pattern SERVERS =
            Pattern.compile("(?<scheme>(?:[a-z0-9+.-]+://(?:[^/?@]*@)?)?)(?<list>[^/?=]+:[0-9]+)(?<rest>(?:[/?].*)?)");

    private static final String TARGET = "target";
    private static final String SEED = "seed";
    private static final String CLOSED = "closed";

    private Comparability() {}

    /**
     * Lists the reasons why runs are not comparable.
     *
     * @param runs all runs of both sides
     * @return a line for people per difference or defect, none if they can be compared
     */
    public static List<String> objections(final List<RecordedRun> runs) {
        final List<String> objections = new ArrayList<>();
        runs.forEach(run -> defects(run, objections));
        final RecordedRun first = runs.get(0);
        for (final RecordedRun other : runs.subList(1, runs.size())) {
            differences(first, other, objections);
        }
        return objections;
    }

    /**
     * In what the servers differ, by what they say of themselves, and what cannot be checked. Neither keeps runs from being compared.
     *
     * @param runs all runs of both sides
     * @return a line for people per difference
     */
    public static List<String> changes(final List<RecordedRun> runs) {
        final List<String> changes = new ArrayList<>();
        final RecordedRun first = runs.get(0);
        for (final RecordedRun other : runs.subList(1, runs.size())) {
            // Runs of earlier versions have none.
            if (first.json().has(TARGET) && other.json().has(TARGET)) {
                final JsonObject facts = Members.object(Members.object(first.json(), TARGET), "facts");
                final JsonObject otherFacts = Members.object(Members.object(other.json(), TARGET), "facts");
                final SortedSet<String> names = new TreeSet<>(facts.keySet());
                names.addAll(otherFacts.keySet());
                for (final String name : names) {
                    difference(
                            first,
                            other,
                            "target's " + name,
                            shown(facts.get(name)),
                            shown(otherFacts.get(name)),
                            changes);
                }
            }
        }
        for (final RecordedRun run : runs) {
            final JsonObject config = run.config();
            if (OptionsInForce.isTrace(config) && !config.has(LaterOptions.TRACE_DIGEST)) {
                changes.add(
                        run.folder() + " did not record what its trace file held, so a change of it goes unnoticed");
            }
        }
        return changes;
    }

    private static void defects(final RecordedRun run, final List<String> objections) {
        final String state = run.state();
        if (!run.isComplete()) {
            objections.add(run.folder() + " is incomplete: it was killed, or is still running");
        } else if (!state.equals("finished")) {
            objections.add(run.folder() + " is incomplete: it was " + state);
        }
        final JsonElement verdict = run.json().get("verdict");
        if (verdict != null && verdict.isJsonObject()) {
            final String status = Members.text(verdict.getAsJsonObject(), "status");
            if (status.equals("INVALID")) {
                objections.add(run.folder()
                        + " is INVALID: its times say more about the load generator than about the cluster");
            } else if (status.equals("NONE")) {
                objections.add(run.folder() + " measured nothing");
            }
        }
    }

    private static void differences(final RecordedRun one, final RecordedRun other, final List<String> objections) {
        final JsonObject config = OptionsInForce.of(one.json());
        final JsonObject otherConfig = OptionsInForce.of(other.json());
        for (final String name : differingOptions(config, otherConfig)) {
            final String label =
                    name.equals(LaterOptions.TRACE_DIGEST) ? "keys in the trace file (SHA-256)" : "--" + name;
            difference(one, other, label, shown(one, config, name), shown(other, otherConfig, name), objections);
        }
        difference(one, other, "servers", servers(one.json()), servers(other.json()), objections);
        final JsonObject machine = Members.object(one.json(), "environment");
        final JsonObject otherMachine = Members.object(other.json(), "environment");
        for (final String name : MACHINE) {
            difference(one, other, name, shown(machine.get(name)), shown(otherMachine.get(name)), objections);
        }
    }

    private static void difference(
            final RecordedRun one,
            final RecordedRun other,
            final String name,
            final String value,
            final String otherValue,
            final List<String> objections) {
        if (!value.equals(otherValue)) {
            objections.add(name + ": " + value + " in " + one.folder() + ", " + otherValue + " in " + other.folder());
        }
    }

    private static SortedSet<String> differingOptions(final JsonObject config, final JsonObject otherConfig) {
        final SortedSet<String> names = new TreeSet<>(config.keySet());
        names.addAll(otherConfig.keySet());
        names.removeAll(FREE);
        // Two traces are the same if their keys are, wherever the files were.
        final boolean areKnown = config.has(LaterOptions.TRACE_DIGEST) && otherConfig.has(LaterOptions.TRACE_DIGEST);
        names.remove(areKnown ? "key-dist" : LaterOptions.TRACE_DIGEST);
        names.removeIf(name -> shown(config.get(name)).equals(shown(otherConfig.get(name))));
        return names;
    }

    /** Describes the servers by number and kind: local, remote and in-process nodes are not comparable. */
    private static String servers(final JsonObject run) {
        final JsonObject config = Members.object(run, "config");
        final String target = config.has(TARGET) ? shown(config.get(TARGET)) : "";
        // One of a cluster's nodes is enough for --target.
        final JsonElement nodes =
                Members.object(Members.object(run, TARGET), "facts").get("nodes");
        final Matcher servers = SERVERS.matcher(target);
        return servers.matches()
                ? String.join(
                        "",
                        servers.group("scheme"),
                        nodes != null
                                ? shown(nodes)
                                : Integer.toString(servers.group("list").split(",", -1).length),
                        " servers",
                        servers.group("rest"))
                : target;
    }

    /** Whether second {@code i} of every run had the same operations; in a closed loop that is the target's doing. */
    static boolean haveEqualArrivals(final List<RecordedRun> base, final List<RecordedRun> candidate) {
        final JsonObject first = OptionsInForce.of(base.get(0).json());
        return first.has(SEED)
                && !first.has(CLOSED)
                && Stream.concat(base.stream(), candidate.stream())
                        .allMatch(run -> differingOptions(first, OptionsInForce.of(run.json()))
                                .isEmpty());
    }

    /** An option's value in force, or as the run has recorded it if it has no effect. */
    private static String shown(final RecordedRun run, final JsonObject inForce, final String name) {
        final JsonObject recorded = run.config();
        final String implied = LaterOptions.implied(name);
        // A plugin's run lacks the options of Quorate's client, and implies nothing about them.
        if (implied != null && !recorded.has(name) && recorded.has("replication-factor")) {
            return implied;
        }
        return shown((inForce.has(name) ? inForce : recorded).get(name));
    }

    private static String shown(final @Nullable JsonElement value) {
        if (value == null || value.equals(JsonNull.INSTANCE)) {
            return "not set";
        }
        return value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }
}
