package io.quorate.rocksdb.internal;

import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.DiskEngines;
import io.quorate.node.internal.StoreLabel;
import io.quorate.node.internal.StoreReader;
import io.quorate.rocksdb.internal.backup.BackupRequests;
import io.quorate.rocksdb.internal.backup.StoreBackup;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreSummary;
import io.quorate.rocksdb.internal.folder.FolderLock;
import io.quorate.rocksdb.internal.folder.RocksReader;
import io.quorate.rocksdb.internal.folder.StoreCheck;
import io.quorate.rocksdb.internal.folder.StoreFolder;
import io.quorate.rocksdb.internal.folder.StoreLabels;
import io.quorate.rocksdb.internal.space.DiskSpace;
import io.quorate.time.Env;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Stores on RocksDB.
 *
 * <p><b>Threads.</b> Thread-safe; every method waits for the disk. The engines answer stores on a thread of their own, and reads on the caller's
 * thread if the key is in memory. <b>Allocation.</b> The engines allocate next to nothing for reads from memory and for stores.
 */
public final class RocksEngines implements DiskEngines {
    /** Called by {@link java.util.ServiceLoader}. */
    public RocksEngines() {}

    @Override
    public StorageEngine open(final Path folder, final NodeConfig config, final DiskOptions options, final Env env)
            throws IOException {
        return openRocks(folder, config, options, env, ByteBuffer::allocateDirect, DiskSpace::gaugeOf);
    }

    static RocksEngine openRocks(
            final Path folder,
            final NodeConfig config,
            final DiskOptions options,
            final Env env,
            final IntFunction<ByteBuffer> allocator,
            final Function<Path, LongSupplier> gauges)
            throws IOException {
        final StoreFolder opened = StoreFolder.open(folder, config, env);
        Database database = null;
        boolean ok = false;
        try {
            final LongSupplier freeBytes = gauges.apply(folder);
            database = opened.openDatabase(config, options, freeBytes);
            final StoreSummary summary =
                    opened.countBoot(database, options.sync().equals(SyncMode.ALWAYS));
            final RocksEngine engine = new RocksEngine(
                    opened, database, summary, config.placement().hash(), options, env, allocator, freeBytes);
            ok = true;
            return engine;
        } finally {
            if (!ok) {
                if (database != null) {
                    database.close();
                }
                opened.close();
            }
        }
    }

    @Override
    public void backup(final Path folder, final Path target) throws IOException {
        // Here too, so that the answer comes at once, and even if the node is of an earlier release.
        StoreBackup.requirePossible(folder, StoreFolder.identityOf(folder), target);
        if (FolderLock.isTaken(folder)) {
            StoreBackup.requireVote(folder, StoreFolder.identityOf(folder));
            BackupRequests.ask(folder, target);
            return;
        }
        try (StoreFolder opened = StoreFolder.openUnused(folder)) {
            StoreBackup.ofUnused(opened, target);
        }
    }

    @Override
    public StoreLabel label(final Path folder) throws IOException {
        return StoreLabels.of(folder, StoreFolder.identityOf(folder));
    }

    @Override
    public StoreReader read(final Path folder) throws IOException {
        return RocksReader.open(folder);
    }

    @Override
    public long check(final Path folder, final Consumer<String> problems) throws IOException {
        try (StoreFolder opened = StoreFolder.openUnused(folder)) {
            return new StoreCheck(opened, problems).run();
        }
    }
}
