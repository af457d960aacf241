package io.quorate.node.internal;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Divides the file descriptors of a process among the parts of a node. A store that cannot open a file has to stop, whereas a client that is
 * turned away tries again. So connections get only what the others leave.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> File descriptors.
 *
 * @param limit how many files and connections the process may have open
 * @param openCount how many it has open already
 */
public record FileBudget(long limit, int openCount) {
    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final Pattern OPEN_FILES = Pattern.compile("Max open files +(\\d{1,18})");

    private static final int MOST_TABLE_FILES = 512;

    /** RocksDB's logs and manifest, the files of compactions, scans and backups, and what its cache of files rounds up. */
    private static final int OTHER_STORE_FILES = 64;

    /** Connections to peers and to the ring's source, certificates, and jars that are opened late. */
    private static final int LEAST_SPARE = 64;

    private static final int MOST_METRICS_CONNECTIONS = 1_024;

    /**
     * Reads Linux's files, since the JDK tells the limit only through a module that a runtime may lack.
     *
     * @return the budget as of now; on other systems, one without a limit
     */
    public static FileBudget ofThisProcess() {
        try {
            final String[] open = new File("/proc/self/fd").list();
            return of(Files.readString(Path.of("/proc/self/limits")), open == null ? 0 : open.length);
        } catch (final IOException e) {
            return new FileBudget(UNLIMITED, 0);
        }
    }

    static FileBudget of(final String limits, final int openCount) {
        final Matcher files = OPEN_FILES.matcher(limits);
        return new FileBudget(
                files.find() ? Math.min(UNLIMITED, Long.parseLong(files.group(1))) : UNLIMITED, openCount);
    }

    /** {@return how many of its sorted files the store may keep open} */
    public int tableFiles() {
        return (int) Math.min(MOST_TABLE_FILES, limit / 4);
    }

    /** {@return how many connections the endpoint for metrics may have} */
    public int metricsConnections() {
        return (int) Math.min(MOST_METRICS_CONNECTIONS, limit / 32);
    }

    /** {@return what is left for the event loops and the connections of the node's server; negative if the limit is far too low} */
    public long serverFiles() {
        return limit
                - openCount
                - tableFiles()
                - OTHER_STORE_FILES
                - metricsConnections()
                - Math.max(LEAST_SPARE, limit / 32);
    }
}
