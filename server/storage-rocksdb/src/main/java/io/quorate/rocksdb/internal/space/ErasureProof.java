package io.quorate.rocksdb.internal.space;

import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.Folders;
import io.quorate.rocksdb.internal.database.LogSync;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDBException;

/**
 * Checks that a rewrite has left no value that was replaced or dropped before it. RocksDB promises less: it may skip a level, and keeps a file for
 * as long as a read or a backup uses it. One thread.
 */
final class ErasureProof {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int MAX_POLLS = 3_000;

    private final Database database;
    private final Path folder;
    private final long sequence;
    private final Set<String> formerFiles;
    private final List<Path> formerLogs;

    /** Flushes. The rewrite must follow. */
    ErasureProof(final Database database, final Path folder) throws RocksDBException, IOException {
        this.database = database;
        this.folder = folder;
        this.sequence = database.sequence();
        database.flush();
        // The newest has only later writes: the flush has begun it, or there was nothing to flush.
        final List<Path> logs = LogSync.logsOf(folder);
        this.formerLogs = logs.subList(0, Math.max(0, logs.size() - 1));
        this.formerFiles = liveNames();
    }

    private Set<String> liveNames() {
        return database.db().getLiveFilesMetaData().stream()
                .map(file -> FileDivider.nameOf(file.fileName()))
                .collect(Collectors.toSet());
    }

    /** Whether all files are new, and only the lowest level has earlier changes. A level below 0 has one version of each key. */
    boolean areLiveFilesClean() {
        final List<LiveFileMetaData> files = database.db().getLiveFilesMetaData().stream()
                .filter(file -> Arrays.compareUnsigned(file.largestKey(), Compactor.FIRST_PLACE) >= 0)
                .toList();
        final int lowest = Math.max(
                1, files.stream().mapToInt(LiveFileMetaData::level).max().orElse(0));
        return files.stream()
                .noneMatch(file -> formerFiles.contains(FileDivider.nameOf(file.fileName()))
                        || (file.level() < lowest && file.smallestSeqno() <= sequence));
    }

    /** Once the live files are clean, waits until all others are gone. A file that is being written now is clean too, and soon counts as live. */
    void awaitDeletions(final BooleanSupplier mayGoOn) throws RocksDBException, IOException {
        final List<Path> left = new ArrayList<>(formerLogs);
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(folder, "*.sst")) {
            tables.forEach(left::add);
        }
        for (int i = 0; i < MAX_POLLS && mayGoOn.getAsBoolean(); i++) {
            database.deleteObsoleteFiles();
            final Set<String> live = liveNames();
            left.removeIf(file -> live.contains(file.getFileName().toString()) || Files.notExists(file));
            if (left.isEmpty()) {
                Folders.sync(folder);
                return;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        throw new IOException("it cannot delete " + left.get(0) + " yet: repeat the command when no backup runs");
    }
}
