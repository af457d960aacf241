package io.quorate.rocksdb.internal.folder;

import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.internal.ServedEpoch;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.ring.KeyHash;
import io.quorate.rocksdb.internal.database.DamageMark;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.Folders;
import io.quorate.rocksdb.internal.database.LogSync;
import io.quorate.rocksdb.internal.database.NativePaths;
import io.quorate.rocksdb.internal.database.StoreErrors;
import io.quorate.rocksdb.internal.database.StoreSummary;
import io.quorate.time.Env;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The folder of a store: a lock, the identity, and the database in a folder of its own.
 *
 * <p>Everything that can be wrong with a folder is found before anything in it is changed.
 */
public final class StoreFolder implements AutoCloseable {
    public static final String DATABASE = "db";
    /**
     * What an empty folder may have: the rest of a first start that was killed before the store had an identity, when nobody was served, and what
     * a file system puts into its root.
     */
    private static final Set<String> IN_EMPTY_FOLDERS =
            Set.of(FolderLock.FILE, StoreIdentity.FILE + ".next", "lost+found");

    private final Path path;
    private final @Nullable FolderLock lock;
    private final StoreIdentity identity;
    private final boolean isNew;
    private List<byte[]> deadReservedKeys = List.of();

    private StoreFolder(
            final Path path, final @Nullable FolderLock lock, final StoreIdentity identity, final boolean isNew) {
        this.path = path;
        this.lock = lock;
        this.identity = identity;
        this.isNew = isNew;
    }

    /**
     * Locks the folder of a node, after it was checked, or prepares a new one.
     *
     * @throws StoreRefusedException if it is not this node's
     */
    public static StoreFolder open(final Path path, final NodeConfig config, final Env env) throws IOException {
        NativePaths.requireWritable(path);
        if (isUnused(path) && !Files.exists(path)) {
            OwnerOnly.createFolder(path);
        }
        final FolderLock lock = FolderLock.take(path);
        boolean ok = false;
        try {
            final String hash = nameOf(config.placement().hash());
            final StoreIdentity found = StoreIdentity.read(path);
            if (found != null) {
                check(path, found, config, hash);
            }
            final StoreIdentity identity;
            if (found == null) {
                identity = StoreIdentity.create(path, config.selfName(), hash, newUuid(env));
            } else {
                identity = found.isBackup() ? found.withStore(newUuid(env)) : found;
            }
            identity.noteGrace(config.tombstoneGraceMs());
            ok = true;
            return new StoreFolder(path, lock, identity, !isBackup(found) && identity.isUnborn());
        } finally {
            if (!ok) {
                lock.close();
            }
        }
    }

    private static boolean isBackup(final @Nullable StoreIdentity found) {
        return found != null && found.isBackup();
    }

    /** Opens the folder of a store that no node uses, only to read it. It may be another account's, or on read-only media. */
    public static StoreFolder openUnused(final Path path) throws IOException {
        requireStore(path);
        final FolderLock lock = FolderLock.share(path);
        boolean ok = false;
        try {
            final StoreIdentity identity = identityOf(path);
            ok = true;
            return new StoreFolder(path, lock, identity, false);
        } finally {
            if (!ok && lock != null) {
                lock.close();
            }
        }
    }

    /** Reads the identity of a store as it is now, whether or not a node uses it. */
    public static StoreIdentity identityOf(final Path path) throws IOException {
        requireStore(path);
        final StoreIdentity identity = StoreIdentity.read(path);
        if (identity == null) {
            throw noStore(path);
        }
        return identity;
    }

    private static void requireStore(final Path path) throws IOException {
        if (!Files.isDirectory(path) || isUnused(path)) {
            throw noStore(path);
        }
    }

    private static StoreRefusedException noStore(final Path path) {
        return new StoreRefusedException(
                path + " holds no store of a Quorate node: name the directory given by --data");
    }

    /** Whether a store may be created here. */
    private static boolean isUnused(final Path path) throws IOException {
        if (!Files.exists(path)) {
            return true;
        }
        if (!Files.isDirectory(path)) {
            throw new StoreRefusedException(path + " is a file: name a directory");
        }
        if (Files.exists(path.resolve(StoreIdentity.FILE))) {
            return false;
        }
        try (Stream<Path> files = Files.list(path)) {
            if (files.map(file -> file.getFileName().toString()).anyMatch(name -> !IN_EMPTY_FOLDERS.contains(name))) {
                throw new StoreRefusedException(path + " has files, but no " + StoreIdentity.FILE
                        + ": name an empty directory, or restore the missing file");
            }
        }
        return true;
    }

    private static void check(final Path path, final StoreIdentity found, final NodeConfig config, final String hash)
            throws StoreRefusedException {
        if (!found.member().equals(config.selfName())) {
            throw new StoreRefusedException(path + " holds the data of member " + found.member() + ", not of "
                    + config.selfName() + ": start that member, or name another directory");
        }
        if (!found.hash().equals(hash)) {
            throw new StoreRefusedException(path + " belongs to a cluster that places keys by " + found.hash()
                    + ", not by " + hash + ": start the node with that hash, or name another directory");
        }
        try {
            ServedEpoch.check(found, config);
        } catch (final IllegalArgumentException e) {
            throw new StoreRefusedException(path + ": " + e.getMessage(), e);
        }
    }

    /** Opens the database, or creates it in a new store. */
    public Database openDatabase(final NodeConfig config, final DiskOptions options, final LongSupplier freeBytes)
            throws IOException {
        final Path database = path.resolve(DATABASE);
        if (isNew) {
            // A first start that was killed may have left a part; no node has served it.
            Folders.deleteAll(database);
            OwnerOnly.createFolder(database);
        } else {
            try (Verdict verdict = prove(options.memoryBytes())) {
                deadReservedKeys = ReservedKeys.requireDeleted(this, verdict.requireWhole(), config);
                verdict.tornEnds().mend();
            }
            // RocksDB numbers its first write by what it finds, which a power loss must not take back after that.
            new LogSync(database).run();
        }
        final Database.Access existing = damageMark().isSet() ? Database.Access.OPEN_DAMAGED : Database.Access.OPEN;
        try {
            return Database.open(
                    database,
                    isNew ? Database.Access.CREATE : existing,
                    options.memoryBytes(),
                    options.blockCacheBytes(),
                    freeBytes.getAsLong());
        } catch (final RocksDBException e) {
            throw StoreErrors.cannotUse(path, e);
        }
    }

    /** Changes nothing, whereas RocksDB deletes and replaces files as it opens. */
    public Verdict prove(final long memoryBytes) throws IOException {
        return StoreProof.verdictOn(new Inspection(path, database(), memoryBytes), identity);
    }

    /**
     * Counts this start, first in the database, then in the identity. So the database never has the lower count, unless its last log is lost or it
     * was replaced by an older one, which is refused.
     */
    public StoreSummary countBoot(final Database database, final boolean alwaysSyncs) throws IOException {
        try {
            ReservedKeys.remove(deadReservedKeys, database);
            final StoreSummary before = StoreSummary.read(database.db());
            // A restored backup is a new store, whatever its database has counted.
            final long boots = identity.bootCount() == 0 ? 1 : before.bootCount() + 1;
            final StoreSummary now = new StoreSummary(boots, before.keyCount());
            now.write(database);
            identity.countBoot(now.bootCount(), database.sequence(), alwaysSyncs);
            Objects.requireNonNull(lock, "a node locks its directory").sign();
            return now;
        } catch (final RocksDBException e) {
            if (StoreErrors.isDamage(e)) {
                // A compaction has hit damage before this write.
                throw new IOException(damageMark().stopped(e), e);
            }
            throw StoreErrors.cannotUse(path, e);
        } catch (final DamagedRecordException e) {
            throw StoreErrors.damaged(path, "the record " + e.getMessage(), e);
        }
    }

    public DamageMark damageMark() {
        return new DamageMark(path);
    }

    public Path path() {
        return path;
    }

    public Path database() {
        return path.resolve(DATABASE);
    }

    public StoreIdentity identity() {
        return identity;
    }

    @Override
    public void close() {
        if (lock != null) {
            lock.close();
        }
    }

    private static String nameOf(final KeyHash hash) {
        return hash.keyDigest() == 0
                ? hash.name()
                : hash.name() + " with key " + HexFormat.of().toHexDigits(hash.keyDigest());
    }

    private static UUID newUuid(final Env env) {
        final long high = (env.random() & ~0xF000L) | 0x4000L;
        return new UUID(high, (env.random() & ~(0b11L << 62)) | (0b10L << 62));
    }
}
