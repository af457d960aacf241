package io.quorate.rocksdb.internal.backup;

import io.quorate.node.DiskOptions;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.Folders;
import io.quorate.rocksdb.internal.database.NativePaths;
import io.quorate.rocksdb.internal.folder.OwnerOnly;
import io.quorate.rocksdb.internal.folder.StoreFolder;
import io.quorate.rocksdb.internal.folder.StoreIdentity;
import io.quorate.rocksdb.internal.folder.Verdict;
import io.quorate.time.Env;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/**
 * Copies a store. The copy gets no UUID: it is drawn at its first start, since the copy lacks what is acknowledged from now on.
 *
 * <p>The identity is written last, so a copy that was cut short never passes for a backup.
 */
public final class StoreBackup {
    private static final int TRIES = 3;

    private StoreBackup() {}

    /** Refuses a target that cannot be, and a store whose backup would pass for more than it is. */
    public static void requirePossible(final Path folder, final StoreIdentity identity, final Path target)
            throws IOException {
        if (Files.exists(target)) {
            throw new StoreRefusedException(target + " exists: name a new directory for the backup");
        }
        if (existingPartOf(target).startsWith(folder.toRealPath())) {
            throw new StoreRefusedException(
                    target + " is inside " + folder + ", and would be lost with it: name a directory outside");
        }
        if (StoreOrigin.of(identity).lacksData()) {
            throw noVote(folder);
        }
    }

    /** Refuses the store of a running node that waits for its vote: it may be of any age, and its backup would be dated now. */
    public static void requireVote(final Path folder, final StoreIdentity identity) throws StoreRefusedException {
        if (StoreOrigin.of(identity).awaitsVote()) {
            throw noVote(folder);
        }
    }

    private static StoreRefusedException noVote(final Path folder) {
        return new StoreRefusedException(folder + " lacks keys, because its node has no vote yet; no backup was"
                + " made: repeat it when the node votes, which 'quorate ring --wait-healthy' waits for");
    }

    /** The real path of the nearest folder above a target that exists. */
    private static Path existingPartOf(final Path target) throws IOException {
        Path part = target.toAbsolutePath();
        while (!Files.exists(part)) {
            final Path parent = part.getParent();
            // Where such a path leads shows only after folders have been created.
            if (parent == null || part.endsWith("..") || part.endsWith(".")) {
                throw new StoreRefusedException(
                        target + " leads through a directory that does not exist: name it without '.' and '..'");
            }
            part = parent;
        }
        return part.toRealPath();
    }

    /** Copies the store of a running node. */
    public static void ofOpen(final StoreFolder folder, final Database database, final Path target, final Env env)
            throws IOException {
        final StoreIdentity identity = folder.identity();
        requirePossible(folder.path(), identity, target);
        NativePaths.requireWritable(target);
        fill(target, () -> {
            for (int tries = 0; tries < TRIES; tries++) {
                final StoreOrigin before = StoreOrigin.of(identity);
                requireVote(folder.path(), identity);
                final long timeMs = env.wallMs();
                final long sequence = database.sequence();
                copy(database, target);
                // The later facts, since the copy may lack tombstones that were purged meanwhile.
                final Map<String, String> facts = StoreOrigin.factsOfBackup(identity);
                // If the store's cluster, ring or completeness changed during the copy, it is unknown which facts
                // describe the copied data.
                if (before.hasSameKeysAs(StoreOrigin.of(identity))) {
                    identity.writeCopy(target, facts, OptionalLong.of(timeMs), sequence);
                    return;
                }
                Folders.deleteAll(target.resolve(StoreFolder.DATABASE));
            }
            throw new StoreRefusedException("the ring of " + folder.path() + " has changed during each of " + TRIES
                    + " copies: repeat the backup when the members no longer change");
        });
    }

    /** Copies a store file by file. Opened for writing, it would get files of whoever makes the backup, which its node may be unable to read. */
    public static void ofUnused(final StoreFolder folder, final Path target) throws IOException {
        final StoreIdentity identity = folder.identity();
        requirePossible(folder.path(), identity, target);
        final long sequence;
        try (Verdict verdict = folder.prove(DiskOptions.DEFAULT_MEMORY_BYTES)) {
            sequence = verdict.requireWhole().sequence();
        }
        fill(target, () -> {
            copyFiles(folder.database(), target);
            // Only a backup knows its time. Files are younger than their data if they were copied, or opened since.
            identity.writeCopy(target, StoreOrigin.factsOfBackup(identity), identity.backupTimeMs(), sequence);
        });
    }

    interface Step {
        void run() throws IOException;
    }

    /** Creates the target, and leaves none behind if the step fails, so that the backup can be repeated. One that another has made stays. */
    static void fill(final Path target, final Step step) throws IOException {
        try {
            OwnerOnly.createNewFolder(target);
        } catch (final FileAlreadyExistsException e) {
            throw new StoreRefusedException(e.getFile() + " exists: name a new directory for the backup", e);
        }
        try {
            step.run();
        } catch (final IOException | RuntimeException e) {
            try {
                Folders.deleteAll(target);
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

    private static void copyFiles(final Path database, final Path target) throws IOException {
        final Path copy = target.resolve(StoreFolder.DATABASE);
        OwnerOnly.createInExisting(target, copy);
        final UserPrincipal owner = Files.getOwner(copy);
        try (Stream<Path> files = Files.list(database)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final String name = file.getFileName().toString();
                // RocksDB's lock and its messages are no data.
                if (!name.equals("LOCK") && !name.startsWith("LOG")) {
                    copyFile(file, copy.resolve(name), owner);
                }
            }
        }
        Folders.sync(copy);
    }

    private static void copyFile(final Path file, final Path copy, final UserPrincipal owner) throws IOException {
        // Hard-link only SST files, which are immutable, and only for the same owner: a later chown of the backup would
        // also change the node's files.
        if (!file.toString().endsWith(".sst") || !owner.equals(Files.getOwner(file)) || !link(file, copy)) {
            Files.copy(file, copy);
            // If a backup records no time, only the modification times tell its age.
            Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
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
