package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.LogSync;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the folder of a running node is no longer the one that it has opened. Writes to open files keep working then, but the next start
 * would not find them. Thread-safe.
 *
 * <p>It watches RocksDB's lock file. Nothing writes to that, and since it stays open, no other file can get its inode number.
 */
public final class FolderWatch {
    private static final String GONE = "was deleted, moved or unmounted";

    private final Path folder;
    private final Path database;
    private final File witness;
    private final @Nullable Object witnessNumber;
    private volatile long witnessChangedMs;

    /** Watches a folder whose database is open. */
    public FolderWatch(final Path folder, final Path database) throws IOException {
        this.folder = folder;
        this.database = database;
        this.witness = database.resolve("LOCK").toFile();
        this.witnessNumber = numberOfWitness();
        this.witnessChangedMs = witness.lastModified();
    }

    /** Like {@link #problem()}, but cheap enough for each commit: one call to the system, and no allocation. It misses single lost files. */
    public @Nullable String glance() {
        return witness.lastModified() == witnessChangedMs ? null : problem();
    }

    /** {@return what has become of the folder and what to do about it; null if it is in its place} */
    public @Nullable String problem() {
        final long changedMs = witness.lastModified();
        try {
            if (!Objects.equals(witnessNumber, numberOfWitness())) {
                return lost("was replaced");
            }
        } catch (final NoSuchFileException e) {
            return lost(GONE);
        } catch (final IOException e) {
            // The check opens no file, so the cause is not a lack of descriptors. The next start would fail too.
            return lost("was replaced, or can no longer be entered (" + e + ")");
        }
        try {
            if (Files.notExists(folder.resolve(StoreIdentity.FILE))) {
                return lost("has lost " + StoreIdentity.FILE);
            }
            if (!hasLog()) {
                return "the *.log files in " + database + " were deleted, which held its latest writes: start the"
                        + " node with an empty directory, and it gets its keys from the other replicas";
            }
        } catch (final NoSuchFileException e) {
            return lost(GONE);
        } catch (final IOException e) {
            // Too many open files, for example, say nothing about the folder. A disk that fails also fails the writes.
            return null;
        }
        witnessChangedMs = changedMs;
        return null;
    }

    /** Looks twice, since one listing may miss both the log that goes and the one that comes. */
    private boolean hasLog() throws IOException {
        for (int look = 0; look < 2; look++) {
            if (!LogSync.logsOf(database).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private String lost(final String how) {
        return "its directory " + folder + " " + how
                + ": put the directory back and start the node again; if it is gone"
                + " for good, start the node with an empty directory, and it gets its keys from the other replicas";
    }

    private @Nullable Object numberOfWitness() throws IOException {
        return Files.readAttributes(witness.toPath(), BasicFileAttributes.class).fileKey();
    }
}
