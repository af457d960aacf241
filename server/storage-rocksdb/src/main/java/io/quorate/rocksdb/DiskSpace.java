package io.quorate.rocksdb;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Refuses stores before the disk is full: RocksDB needs space to compact, and reads must still be served. One thread.
 */
final class DiskSpace {
    private static final int COMMITS_PER_CHECK = 64;
    private static final long MIB = 1 << 20;

    private final FileStore disk;
    private final Path folder;
    private final long reserveBytes;
    private long unchecked;
    private int commits;
    private boolean isFull;
    private boolean wasRefused;

    /**
     * Watches the disk of a folder.
     *
     * @param reserveBytes space below which stores are refused
     */
    DiskSpace(final Path folder, final long reserveBytes) throws IOException {
        this.folder = folder;
        this.disk = Files.getFileStore(folder);
        this.reserveBytes = reserveBytes;
        this.commits = COMMITS_PER_CHECK;
    }

    boolean isEnough() {
        if (isFull || commits >= COMMITS_PER_CHECK || unchecked > reserveBytes / 4) {
            isFull = freeBytes() < reserveBytes;
            wasRefused = false;
            unchecked = 0;
            commits = 0;
        }
        return !isFull;
    }

    void written(final long bytes) {
        unchecked += bytes;
        commits++;
    }

    /** The disk refused a write although there seemed to be space: look again before the next one. */
    void reportFull() {
        isFull = true;
        wasRefused = true;
    }

    String problem() {
        return "the disk of " + folder + " is full: "
                + (wasRefused
                        ? "it refused a write"
                        : freeBytes() / MIB + " MiB are free, and writes need " + reserveBytes / MIB + " MiB");
    }

    private long freeBytes() {
        try {
            return disk.getUsableSpace();
        } catch (final IOException e) {
            // Assume that there is space: if the disk is full, the write itself fails.
            return Long.MAX_VALUE;
        }
    }
}
