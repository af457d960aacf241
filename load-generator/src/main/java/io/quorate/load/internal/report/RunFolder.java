package io.quorate.load.internal.report;

import io.quorate.load.internal.recorded.FileDigest;
import io.quorate.load.internal.workload.OperationType;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.HdrHistogram.Histogram;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with the results of a run: {@code run.json}, {@code hist.hlog}, {@code timeline.csv}, {@code events.jsonl}, {@code env.json},
 * {@code summary.csv}, {@code hgrm/TAG.hgrm}, and what others put there.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> {@link IOException} with a message for people.
 */
public final class RunFolder implements AutoCloseable {

    private static final Logger LOGGER = LoggerFactory.getLogger(RunFolder.class);

    /** Name of the file that describes the run. */
    public static final String JSON = "run.json";

    /** Stands in for that file from the first write until the load begins, so that its keys can be removed. */
    public static final String PRELOAD = "preload.json";

    static final String LOG = "hist.hlog";
    static final String HGRM = "hgrm";
    static final String SUMMARY = "summary.csv";
    private static final String ENVIRONMENT = "env.json";
    private static final String NEXT = ".next";

    /** Files that mark a folder as used. */
    private static final List<String> RESULTS = List.of(JSON, "search.json", "sweep.json");

    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);
    private static final int MAX_RUNS_IN_A_SECOND = 1_000;
    private static final int HGRM_TICKS_PER_HALF = 5;
    private static final double NS_PER_MS = 1e6;

    private final Path path;
    private final boolean isNew;

    /** Names of the files that the run writes. Whatever else is in the folder belongs to someone else, who may change it at will. */
    private final Set<String> own = new TreeSet<>();

    private RunFolder(final Path path, final boolean isNew) {
        this.path = path;
        this.isNew = isNew;
    }

    /**
     * Makes a folder of a given name.
     *
     * @param path the folder; it may exist, but not with a run in it
     * @return the folder, in which files can be written
     * @throws IOException if that cannot be
     */
    public static RunFolder create(final Path path) throws IOException {
        final boolean isNew = Files.notExists(path);
        try {
            Files.createDirectories(path);
        } catch (final FileAlreadyExistsException e) {
            throw new IOException("it, or a part of its path, is a file: choose another folder", e);
        }
        for (final String file : RESULTS) {
            if (Files.exists(path.resolve(file))) {
                throw new IOException("it already contains a run: choose another folder, or delete that one");
            }
        }
        return writable(path, isNew);
    }

    /**
     * Makes a new folder named by the time.
     *
     * @param parent where; made if it does not exist
     * @return the folder, in which files can be written
     * @throws IOException if that cannot be
     */
    public static RunFolder createNamedBy(final Path parent, final LocalDateTime now) throws IOException {
        Files.createDirectories(parent);
        final String name = NAME.format(now);
        for (int i = 1; i <= MAX_RUNS_IN_A_SECOND; i++) {
            final Path path = parent.resolve(i == 1 ? name : name + "-" + i);
            if (isCreated(path)) {
                return writable(path, true);
            }
        }
        throw new IOException("folders " + name + " to " + name + "-" + MAX_RUNS_IN_A_SECOND + " exist already");
    }

    /** False if it exists: another run was started in the same second. */
    private static boolean isCreated(final Path path) throws IOException {
        try {
            Files.createDirectory(path);
            return true;
        } catch (final FileAlreadyExistsException e) {
            return false;
        }
    }

    private static RunFolder writable(final Path path, final boolean isNew) throws IOException {
        final Path probe = Files.createTempFile(path, ".probe", "");
        Files.delete(probe);
        return new RunFolder(path, isNew);
    }

    /** Deletes the folder if it is new and empty, for example because no server answered. */
    @Override
    public void close() {
        if (isNew && path.toFile().delete()) {
            LOGGER.debug("{} was not needed", path);
        }
    }

    /** {@return the path, as the caller named it} */
    public Path path() {
        return path;
    }

    /**
     * Says where a file of the run goes, by whose digest the run will be known again.
     *
     * @param name name of the file, {@code /} before that of a file in a folder of its own
     * @return where to write it
     */
    public Path file(final String name) {
        own.add(name);
        return path.resolve(name);
    }

    /**
     * Begins {@code hist.hlog}.
     *
     * @param startWallMs when the run began, milliseconds since 1970
     * @param comment what wrote it
     * @return the log, to be closed
     * @throws IOException if it cannot be written
     */
    public HistogramLog histogramLog(final long startWallMs, final String comment) throws IOException {
        return HistogramLog.create(file(LOG), startWallMs, comment);
    }

    /**
     * Begins {@code timeline.csv}.
     *
     * @param types the operations of the load
     * @return the log, to be closed
     * @throws IOException if it cannot be written
     */
    public TimelineLog timelineLog(final List<OperationType> types) throws IOException {
        return new TimelineLog(Files.newOutputStream(file(TimelineLog.FILE)), types);
    }

    /** A file that grows. */
    LineFile lines(final String name) throws IOException {
        return new LineFile(Files.newOutputStream(file(name)));
    }

    /**
     * Writes {@code env.json}.
     *
     * @param json where the run takes place
     * @throws IOException if it cannot be written
     */
    public void writeEnvironment(final String json) throws IOException {
        write(ENVIRONMENT, json);
    }

    /**
     * Writes {@code summary.csv}.
     *
     * @param operations what came of the operations, by type
     * @param measuredNs how long load was measured
     * @throws IOException if it cannot be written
     */
    public void writeSummary(final List<OperationSummary> operations, final long measuredNs) throws IOException {
        write(SUMMARY, String.join("\n", SummaryCsv.lines(operations, measuredNs)) + "\n");
    }

    private void write(final String name, final String text) throws IOException {
        Files.writeString(file(name), text);
    }

    void checkExists(final String name) throws IOException {
        if (!Files.exists(path.resolve(name))) {
            throw new NoSuchFileException(path.resolve(name).toString());
        }
    }

    /**
     * Writes {@code run.json}, whole or not at all, and replaces any earlier version.
     *
     * @param json all of it
     * @throws IOException if it cannot be written
     */
    public void writeJson(final String json) throws IOException {
        writeJson(JSON, json);
    }

    /**
     * Writes results other than those of a run, atomically, replacing an earlier version.
     *
     * @param name name of the file
     * @param json all of it
     * @throws IOException if it cannot be written
     */
    public void writeJson(final String name, final String json) throws IOException {
        final Path next = path.resolve(name + NEXT);
        try {
            Files.writeString(next, json);
            Files.move(next, path.resolve(name), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
            if (RESULTS.contains(name)) {
                Files.deleteIfExists(path.resolve(PRELOAD));
            }
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /**
     * Returns the digests of the run's files, except {@code run.json} itself and the nodes' logs.
     *
     * @return {@code bytes} and {@code sha256} of each, by name
     * @throws IOException if a file cannot be read
     */
    public Map<String, Object> digests() throws IOException {
        final Map<String, Object> all = new TreeMap<>();
        for (final String name : own) {
            if (Files.isRegularFile(path.resolve(name))) {
                all.put(name, facts(FileDigest.of(path.resolve(name))));
            }
        }
        return all;
    }

    private static Map<String, Object> facts(final FileDigest digest) {
        final Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("bytes", digest.bytes());
        facts.put("sha256", digest.sha256());
        return facts;
    }

    /**
     * Writes {@code hgrm/TAG.hgrm}.
     *
     * @param times times that carry their tag
     * @throws IOException if it cannot be written
     */
    public void writeHgrm(final Histogram times) throws IOException {
        Files.createDirectories(path.resolve(HGRM));
        final Path file = file(HGRM + "/" + times.getTag() + ".hgrm");
        try (PrintStream out = new PrintStream(Files.newOutputStream(file), false, StandardCharsets.US_ASCII)) {
            times.outputPercentileDistribution(out, HGRM_TICKS_PER_HALF, NS_PER_MS);
            if (out.checkError()) {
                throw new IOException("cannot write " + file);
            }
        }
    }

    /** Writes {@link #PRELOAD}. */
    public void notePreload(final RunFacts facts) throws IOException {
        writeJson(PRELOAD, RunJson.running(facts, Instant.now()));
    }
}
