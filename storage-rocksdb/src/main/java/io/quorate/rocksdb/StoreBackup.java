package io.quorate.rocksdb;

import io.quorate.node.DiskOptions;
import io.quorate.node.StoreOrigin;
import io.quorate.node.StoreRefusedException;
import io.quorate.time.Env;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/**
 * Copies a store. The copy gets no UUID: it is drawn at its first start, since the copy lacks what is acknowledged from now on.
 *
 * <p>The identity is written last, so a copy that was cut short never passes for a backup.
 */
final class StoreBackup {
    private static final int TRIES = 3;

    private StoreBackup() {}

    /** Refuses a target that exists, and a store whose backup would pass for more than it is. */
    static void requirePossible(final Path folder, final StoreIdentity identity, final Path target)
            throws StoreRefusedException {
        if (Files.exists(target)) {
            throw new StoreRefusedException(target + " exists: name a new folder for the backup");
        }
        if (StoreOrigin.of(identity).lacksData()) {
            throw new StoreRefusedException(folder + " lacks keys, because its node has no vote yet; no backup was"
                    + " made: repeat it when the node votes, which 'quorate ring --wait-healthy' waits for");
        }
    }

    /** Copies the store of a running node. */
    static void ofOpen(final StoreFolder folder, final Database database, final Path target, final Env env)
            throws IOException {
        final StoreIdentity identity = folder.identity();
        for (int tries = 0; tries < TRIES; tries++) {
            final Map<String, String> facts = StoreOrigin.factsOfBackup(identity);
            requirePossible(folder.path(), identity, target);
            final long timeMs = env.wallMs();
            fill(target, () -> copy(database, target));
            // Otherwise nobody knows whether the data is that of the facts before or after.
            if (facts.equals(StoreOrigin.factsOfBackup(identity))) {
                fill(target, () -> identity.writeCopy(target, facts, OptionalLong.of(timeMs)));
                return;
            }
            StoreFolder.deleteAll(target);
        }
        throw new StoreRefusedException("the ring of " + folder.path() + " has changed during each of " + TRIES
                + " copies: repeat the backup when the members no longer change");
    }

    /** Copies a store file by file. Opened for writing, it would get files of whoever makes the backup, which its node may be unable to read. */
    static void ofUnused(final StoreFolder folder, final Path target) throws IOException {
        final StoreIdentity identity = folder.identity();
        requirePossible(folder.path(), identity, target);
        folder.requireUsable(DiskOptions.DEFAULT_MEMORY_BYTES);
        final OptionalLong timeMs = identity.isBackup()
                ? identity.backupTimeMs()
                : OptionalLong.of(StoreLabels.lastChangeMs(folder.path()));
        fill(target, () -> {
            copyFiles(folder.database(), target.resolve(StoreFolder.DATABASE));
            identity.writeCopy(target, StoreOrigin.factsOfBackup(identity), timeMs);
        });
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Leaves no target behind if the step fails, so that the backup can be repeated. */
    private static void fill(final Path target, final Step step) throws IOException {
        OwnerOnly.createFolder(target);
        try {
            step.run();
        } catch (final IOException e) {
            try {
                StoreFolder.deleteAll(target);
            } catch (final IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    private static void copy(final Database database, final Path target) throws IOException {
        try {
            database.copyTo(target.resolve(StoreFolder.DATABASE));
        } catch (final RocksDBException e) {
            throw new IOException("the backup to " + target + " failed: " + e.getMessage(), e);
        }
    }

    private static void copyFiles(final Path database, final Path copy) throws IOException {
        OwnerOnly.createFolder(copy);
        try (Stream<Path> files = Files.list(database)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final String name = file.getFileName().toString();
                // RocksDB's lock and its messages are no data.
                if (!name.equals("LOCK") && !name.startsWith("LOG")) {
                    copyFile(file, copy.resolve(name));
                }
            }
        }
        StoreIdentity.sync(copy);
    }

    private static void copyFile(final Path file, final Path copy) throws IOException {
        // Only sorted files never change again.
        if (!file.toString().endsWith(".sst") || !link(file, copy)) {
            Files.copy(file, copy);
            try (FileChannel written = FileChannel.open(copy)) {
                written.force(true);
            }
        }
    }

    /** False if the file system cannot, for example because the two are not on the same one. */
    private static boolean link(final Path file, final Path link) throws IOException {
        try {
            Files.createLink(link, file);
            return true;
        } catch (final FileSystemException | UnsupportedOperationException e) {
            return false;
        }
    }
}
