package io.quorate.rocksdb.internal.database;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the logs of a database, for the modes in which a store does not wait for that. Thread-safe.
 *
 * <p>RocksDB's own call fails for a log that has refused a write because the disk was full, and after that the database takes no more writes. Here
 * only a failed sync is a failure.
 */
public final class LogSync {
    /** Other files that end in .log are somebody else's. */
    private static final Pattern LOG_NAME = Pattern.compile("\\d{1,18}\\.log");

    private final Path database;
    /** The newest log at the last sync. What was written since then is in it or in later ones. */
    private @Nullable Path newest;

    public LogSync(final Path database) {
        this.database = database;
    }

    /** {@return the logs, oldest first} */
    public static List<Path> logsOf(final Path database) throws IOException {
        try (Stream<Path> all = Files.list(database)) {
            return all.filter(file ->
                            LOG_NAME.matcher(file.getFileName().toString()).matches())
                    .sorted(Comparator.comparingLong(LogSync::numberOf))
                    .toList();
        }
    }

    public static long numberOf(final Path log) {
        return Long.parseLong(log.getFileName().toString().replace(".log", ""));
    }

    /** Makes all that was written before durable. */
    public synchronized void run() throws IOException {
        final List<Path> logs = logsOf(database);
        for (final Path log : logs.subList(Math.max(0, logs.indexOf(newest)), logs.size())) {
            try (FileChannel file = FileChannel.open(log, StandardOpenOption.WRITE)) {
                file.force(false);
            } catch (final NoSuchFileException e) {
                // RocksDB has moved its stores to the sorted files, and synced those.
                continue;
            }
            if (!log.equals(newest)) {
                Folders.sync(database);
                newest = log;
            }
        }
    }
}
