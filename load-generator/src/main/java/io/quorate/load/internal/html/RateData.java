package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.slo.Objective;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The data of the report of sweeps and searches: their own JSON files, and the limits of their objectives. */
final class RateData {
    private static final int MAX_FOLDERS = 5;

    private RateData() {}

    /** Returns sweep or search; null for another folder. */
    static @Nullable String kindOf(final Path folder) {
        return Stream.of("sweep", "search")
                .filter(kind ->
                        Files.exists(folder.resolve(kind + ".json")) && !Files.exists(folder.resolve("run.json")))
                .findFirst()
                .orElse(null);
    }

    static JsonObject of(final List<Path> folders) throws IOException {
        if (folders.size() > MAX_FOLDERS) {
            throw new IOException("there are " + folders.size() + " folders, and a chart has colours for " + MAX_FOLDERS
                    + ": leave some out");
        }
        final List<String> shortNames = folders.stream()
                .map(folder ->
                        String.valueOf(folder.toAbsolutePath().normalize().getFileName()))
                .toList();
        final List<String> names = Set.copyOf(shortNames).size() == folders.size()
                ? shortNames
                : folders.stream().map(Path::toString).toList();
        final JsonArray all = new JsonArray();
        final JsonObject limits = new JsonObject();
        for (int i = 0; i < folders.size(); i++) {
            final JsonObject one = read(folders.get(i));
            one.addProperty("name", names.get(i));
            addLimits(folders.get(i), one, limits);
            all.add(one);
        }
        final Set<Boolean> areClosed = all.asList().stream()
                .map(one -> Members.isTrue(one.getAsJsonObject(), "closed"))
                .collect(Collectors.toSet());
        if (areClosed.size() > 1) {
            throw new IOException(
                    "sweeps of closed loops and of rates cannot share a chart: report on each kind by itself");
        }
        final JsonObject data = new JsonObject();
        data.addProperty(
                "title",
                (areClosed.contains(true) ? "Throughput against concurrency: " : "Latency against rate: ")
                        + String.join(", ", names));
        data.add("sweeps", all);
        data.add("limitsNs", limits);
        return data;
    }

    private static JsonObject read(final Path folder) throws IOException {
        final String kind = kindOf(folder);
        if (kind == null) {
            throw new IOException(folder
                    + " holds no sweep or search, and only those can share a chart: use 'quorate compare' for runs");
        }
        final JsonObject json = RecordedRun.readJson(folder, kind + ".json");
        if (!Members.text(json, "schema").equals("quorate-" + kind + "/1")) {
            throw new IOException("the " + kind + " in " + folder + " does not have the schema quorate-" + kind
                    + "/1: use the version that wrote it");
        }
        if (!(json.get("loads") instanceof JsonArray)) {
            throw new IOException("the " + kind + " in " + folder
                    + " was killed or is still running: its loads so far are in probes.csv");
        }
        json.addProperty("kind", kind);
        json.addProperty("closed", Members.objects(json, "loads").stream().anyMatch(load -> load.has("inFlight")));
        json.add("config", MemberText.pairs(Members.object(json, "config")));
        json.remove("environment");
        return json;
    }

    private static void addLimits(final Path folder, final JsonObject sweep, final JsonObject limits)
            throws IOException {
        try {
            Members.objects(sweep, "loads").stream()
                    .flatMap(load -> Members.objects(load, "objectives").stream())
                    .flatMap(result -> Objective.parse(Members.text(result, "text")).stream())
                    .filter(objective -> objective.kind() == Objective.Kind.TIME)
                    .forEach(objective -> limits.addProperty(objective.text(), objective.limitNs()));
        } catch (final IllegalArgumentException e) {
            throw new IOException(
                    folder + " has an objective that this version does not know: use the version that wrote it", e);
        }
    }
}
