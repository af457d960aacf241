package io.quorate.load.internal.html;

import io.quorate.load.internal.recorded.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Writes the report of a run as one HTML file: verdict, percentiles, timeline, nodes, environment.
 *
 * <p>The file needs no network, and its security policy forbids access. Where data is missing, the report says so.
 *
 * <p><b>Threads.</b> Any; one per folder at a time.
 */
public final class HtmlReport {

    /** Name of the file in the run folder. */
    public static final String FILE = "report.html";

    private HtmlReport() {}

    /**
     * Writes the report of a run into its folder, replacing an existing one.
     *
     * @param runFolder of a run, a sweep or a search
     * @throws IOException if it is not a run folder, or a file cannot be read or written
     */
    public static void write(final Path runFolder) throws IOException {
        write(List.of(runFolder), runFolder.resolve(FILE));
    }

    /** Writes the report of one folder, or of several sweeps and searches in one chart. */
    public static void write(final List<Path> folders, final Path file) throws IOException {
        final Path first = folders.get(0);
        final String page = folders.size() > 1 || RateData.kindOf(first) != null
                ? ReportPage.of(RateData.of(folders), "rates.js")
                : ReportPage.of(ReportData.of(RecordedRun.read(first), first), "report.js");
        final Path next = file.resolveSibling(file.getFileName() + ".next");
        // In somebody else's folder, it may be a link to any file.
        Files.deleteIfExists(next);
        Files.writeString(next, page);
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }
}
