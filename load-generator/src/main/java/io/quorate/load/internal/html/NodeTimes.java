package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.Interval;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.recorded.RecordedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The service times of each node, the time until the reply that decided the quorum, and the time from then to the last
 * reply (the straggler).
 */
final class NodeTimes {

    /** The approximate limit for the points of all nodes together, so that many nodes do not make a huge file. */
    private static final int MAX_POINTS = 24_000;

    private static final int MAX_BINS = 300;
    private static final int MIN_BINS = 60;
    private static final Pattern NODE = Pattern.compile("node\\.(.+)\\.st\\.([a-z-]+)");
    private static final Pattern QUORUM = Pattern.compile("(quorum|straggler)\\.([a-z-]+)");
    private static final List<String> COUNTS = List.of(
            "replies",
            "failures",
            "timeouts",
            "lateReplies",
            "repairs",
            "shareSlowestInQuorum",
            "shareLast",
            "outageCount",
            "downNs");

    private NodeTimes() {}

    static JsonObject of(final RecordedRun run, final List<Interval> measured, final long originMs) {
        final JsonArray rows = new JsonArray();
        final List<String> tags = new ArrayList<>();
        for (final String tag : run.tags()) {
            final Matcher node = NODE.matcher(tag);
            if (node.matches()) {
                tags.add(tag);
                final JsonObject row = row(run, tag, node.group(2));
                row.addProperty("node", node.group(1));
                rows.add(row);
            }
        }
        final JsonArray quorums = new JsonArray();
        for (final String tag : run.tags()) {
            final Matcher quorum = QUORUM.matcher(tag);
            if (quorum.matches()) {
                final JsonObject row = row(run, tag, quorum.group(2));
                row.addProperty("kind", quorum.group(1));
                quorums.add(row);
            }
        }
        final JsonObject json = new JsonObject();
        json.add("rows", rows);
        json.add("quorums", quorums);
        json.add("facts", facts(run.json()));
        json.addProperty("redirects", Members.number(Members.object(run.json(), "replicas"), "redirects"));
        json.add("course", course(measured, tags, originMs));
        return json;
    }

    private static JsonObject row(final RecordedRun run, final String tag, final String type) {
        final JsonObject row = new JsonObject();
        row.addProperty("type", type);
        row.add("times", TimesJson.of(run.total(tag), Long.MAX_VALUE));
        return row;
    }

    private static JsonObject course(final List<Interval> measured, final List<String> tags, final long originMs) {
        final int maxBins = Math.max(MIN_BINS, Math.min(MAX_BINS, MAX_POINTS / Math.max(1, tags.size())));
        final TimeBins bins = TimeBins.of(measured, maxBins);
        final Map<String, PercentileSeries> lines = new TreeMap<>();
        if (bins.count() > 0) {
            tags.forEach(tag -> lines.put(tag, new PercentileSeries(bins)));
            for (final Interval interval : measured) {
                final int bin = bins.at((interval.startMs() + interval.endMs()) / 2);
                for (final String tag : interval.tags()) {
                    final PercentileSeries line = lines.get(tag);
                    if (line != null) {
                        line.add(bin, interval.times(tag));
                    }
                }
            }
        }
        final JsonArray series = new JsonArray();
        lines.forEach((tag, line) -> {
            final Matcher node = NODE.matcher(tag);
            if (node.matches()) {
                final JsonObject json = line.json();
                json.addProperty("node", node.group(1));
                json.addProperty("type", node.group(2));
                series.add(json);
            }
        });
        final JsonObject json = OverTime.edges(bins, originMs);
        json.add("series", series);
        return json;
    }

    /** Returns each node's counters from run.json. */
    private static JsonArray facts(final JsonObject run) {
        final JsonArray facts = new JsonArray();
        final JsonObject replicas = Members.object(run, "replicas");
        for (final JsonObject node : Members.objects(replicas, "nodes")) {
            final String name = MemberText.of(node, "name");
            if (name != null) {
                final JsonObject counters = new JsonObject();
                counters.addProperty("name", name);
                for (final String member : COUNTS) {
                    final Number number = Members.number(node, member);
                    if (number != null) {
                        counters.addProperty(member, number);
                    }
                }
                facts.add(counters);
            }
        }
        return facts;
    }
}
