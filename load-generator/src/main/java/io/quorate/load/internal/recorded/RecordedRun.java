package io.quorate.load.internal.recorded;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import io.quorate.load.internal.file.JsonFile;
import io.quorate.load.internal.file.Lines;
import io.quorate.load.internal.record.Histograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * A run read from its folder: {@code run.json} and {@code hist.hlog} at once, and the other files on demand.
 *
 * <p><b>Threads.</b> Any, as long as nobody changes what {@link #json} gives. <b>Units.</b> Nanoseconds in histograms.
 *
 * <p><b>Errors.</b> {@link IOException} whose message names the folder and says what to do. It is also thrown if a file
 * is not the one that the run wrote. A run that was killed is readable up to its last whole line, and
 * {@link #isComplete} says that it is not complete.
 */
public final class RecordedRun {

    private static final String SCHEMA = "quorate-run/1";
    private static final String JSON = "run.json";
    private static final String LOG = "hist.hlog";
    private static final String TIMELINE = "timeline.csv";
    private static final long INTERVAL_MS = 1_000;
    private static final long LONGEST_RUN_S = 10_000_000;

    private final Path folder;
    private final JsonObject json;
    private final List<Interval> intervals;

    private RecordedRun(final Path folder, final JsonObject json, final List<Interval> intervals) {
        this.folder = folder;
        this.json = json;
        this.intervals = intervals;
    }

    /**
     * Reads a run.
     *
     * @param folder where {@code quorate run} put it
     * @throws IOException if it cannot be read, with a message for people
     */
    public static RecordedRun read(final Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException("there is no folder " + folder + ": use a folder that 'quorate run' wrote");
        }
        if (!Files.exists(folder.resolve(JSON))) {
            throw new IOException("there is no run in " + folder + ", because it has no " + JSON
                    + ": use a folder that 'quorate run' wrote");
        }
        final JsonObject json = readJson(folder);
        requireSchema(folder.resolve(JSON), Members.text(json, "schema"));
        final Path log = folder.resolve(LOG);
        if (!Files.isRegularFile(log)) {
            throw new IOException("the run in " + folder + " has lost its " + LOG + ", and cannot be read without it");
        }
        final List<Interval> intervals = intervals(log, LogReader.read(log));
        // After the log, whose reader can tell what is wrong with it.
        FileDigest.requireUnchanged(folder, json);
        return new RecordedRun(folder, json, intervals);
    }

    /** Reads {@code run.json} alone, and checks only that it is JSON. It is empty unless it is an object. */
    public static JsonObject readJson(final Path folder) throws IOException {
        return readJson(folder, JSON);
    }

    /** The same for another file of the folder. */
    public static JsonObject readJson(final Path folder, final String name) throws IOException {
        final Path file = folder.resolve(name);
        try {
            return JsonFile.read(file) instanceof JsonObject json ? json : new JsonObject();
        } catch (final JsonParseException e) {
            throw new IOException(file + " is not JSON: it is damaged, or another program wrote it", e);
        }
    }

    private static void requireSchema(final Path file, final String schema) throws IOException {
        if (schema.isEmpty()) {
            throw new IOException(file + " has no schema, so 'quorate run' did not write it");
        }
        if (!schema.equals(SCHEMA)) {
            throw new IOException(file + " has schema " + schema + ", but this version of quorate reads only " + SCHEMA
                    + ": use the version that wrote it");
        }
    }

    /**
     * Groups lines by second since the start of the first interval. The middle of an interval decides, because its ends are some
     * milliseconds off.
     */
    private static List<Interval> intervals(final Path log, final List<LogReader.Line> lines) throws IOException {
        if (lines.isEmpty()) {
            return List.of();
        }
        final long originMs =
                lines.stream().mapToLong(LogReader.Line::startMs).min().orElseThrow();
        final SortedMap<Long, List<LogReader.Line>> bySecond = new TreeMap<>();
        for (final LogReader.Line line : lines) {
            bySecond.computeIfAbsent(Math.floorDiv(line.middleMs() - originMs, INTERVAL_MS), k -> new ArrayList<>())
                    .add(line);
        }
        if (bySecond.lastKey() - bySecond.firstKey() > LONGEST_RUN_S) {
            throw new IOException(log + " spans more than " + LONGEST_RUN_S + " s: it is damaged");
        }
        final List<Interval> intervals = new ArrayList<>();
        for (long second = bySecond.firstKey(); second <= bySecond.lastKey(); second++) {
            final long startMs = originMs + second * INTERVAL_MS;
            intervals.add(interval(startMs, bySecond.getOrDefault(second, List.of())));
        }
        return List.copyOf(intervals);
    }

    private static Interval interval(final long secondMs, final List<LogReader.Line> lines) {
        final SortedMap<String, List<PackedTimes>> packed = new TreeMap<>();
        for (final LogReader.Line line : lines) {
            packed.computeIfAbsent(line.tag(), tag -> new ArrayList<>()).add(line.times());
        }
        return new Interval(
                lines.stream().mapToLong(LogReader.Line::startMs).min().orElse(secondMs),
                lines.stream().mapToLong(LogReader.Line::endMs).max().orElse(secondMs + INTERVAL_MS),
                packed);
    }

    /** {@return the folder, as the caller named it} */
    public Path folder() {
        return folder;
    }

    /** {@return the content of {@code run.json}; read only} */
    public JsonObject json() {
        return json;
    }

    /** {@return whether the run has ended by itself or was stopped; false if it was killed or is still running} */
    public boolean isComplete() {
        return !state().isEmpty() && !state().equals("running");
    }

    /** {@return running, interrupted or finished; empty if the run does not say} */
    public String state() {
        return Members.text(json, "state");
    }

    /** {@return the options of the run by name; read only} */
    public JsonObject config() {
        return Members.object(json, "config");
    }

    /** {@return when the warm-up began; null if the run has no readable time} */
    public @Nullable Instant startedAt() {
        try {
            return Instant.parse(Members.text(json, "startedAt"));
        } catch (final DateTimeException e) {
            return null;
        }
    }

    /** {@return the summary of an operation type, such as get; empty if the run had none, or was killed} */
    public JsonObject summaryOf(final String type) {
        return Members.objects(json, "operations").stream()
                .filter(operation -> Members.text(operation, "type").equals(type))
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    /** Reads the timeline, without a last row that was cut off. It is empty if the file is missing. */
    public RecordedTimeline timeline() throws IOException {
        return RecordedTimeline.parse(lines(TIMELINE, true));
    }

    /** Reads a text file of the folder. A missing one has no lines. */
    public List<String> lines(final String name) throws IOException {
        return lines(name, false);
    }

    private List<String> lines(final String name, final boolean onlyWhole) throws IOException {
        final Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        try (Lines in = Lines.ofRun(file)) {
            final List<String> lines = in.rest();
            return onlyWhole && !in.isEnded() && !lines.isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
        }
    }

    /** {@return the tags with recorded times} */
    public SortedSet<String> tags() {
        final SortedSet<String> tags = new TreeSet<>();
        intervals.forEach(interval -> tags.addAll(interval.tags()));
        return Collections.unmodifiableSortedSet(tags);
    }

    /**
     * All times of a tag.
     *
     * @return a histogram of the caller's own, empty if the tag has no times
     */
    public Histogram total(final String tag) {
        final Histogram total = Histograms.empty();
        intervals.forEach(interval -> interval.addTo(total, tag));
        total.setTag(tag);
        return total;
    }

    /** {@return the seconds of the run in order, from the first to the last in which an operation ended; one without any has no tags} */
    public List<Interval> intervals() {
        return intervals;
    }
}
