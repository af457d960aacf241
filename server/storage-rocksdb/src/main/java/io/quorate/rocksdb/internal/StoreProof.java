package io.quorate.rocksdb.internal;

import io.quorate.node.internal.StoreRefusedException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Proves that a database has all the writes that it has acknowledged, without changing it. RocksDB by itself opens without a log, behind a damaged
 * edit of its manifest, and without most table files. One thread.
 *
 * <p>RocksDB numbers all changes, and the proof follows these numbers:
 *
 * <ol>
 *   <li>The manifest names table files, which hold all changes up to some number. Each must be there, at its size.
 *   <li>The logs must continue at the next number.
 *   <li>They must reach the {@link Progress} that the identity remembers.
 * </ol>
 *
 * <p>So a manifest whose last edit a crash has torn passes, since RocksDB deletes a file only after the edit that replaces it is synced. Damage
 * inside a table file is found by its checksums, when it is read.
 */
final class StoreProof implements AutoCloseable {
    private final Path folder;
    private final Path files;
    private final StoreIdentity identity;
    private final long memoryBytes;
    private final List<String> losses = new ArrayList<>();
    private final Set<TableFile> lostTables = new LinkedHashSet<>();
    private final List<Path> logsWithRecycledFragments = new ArrayList<>();

    private List<TableFile> tables = List.of();
    private @Nullable Manifest manifest;
    private @Nullable DatabaseView view;
    private @Nullable Database database;
    private @Nullable String unreadSummary;
    private @Nullable RocksDBException failedRead;
    private long keyCount;

    private StoreProof(final Path folder, final StoreIdentity identity, final long memoryBytes) {
        this.folder = folder;
        this.files = folder.resolve(StoreFolder.DATABASE);
        this.identity = identity;
        this.memoryBytes = memoryBytes;
    }

    /** @throws IOException only for faults of the environment, which leave open whether the store is whole */
    static StoreProof of(final Path folder, final StoreIdentity identity, final long memoryBytes) throws IOException {
        final StoreProof proof = new StoreProof(folder, identity, memoryBytes);
        boolean ok = false;
        try {
            proof.run();
            ok = true;
            return proof;
        } catch (final StoreRefusedException e) {
            throw e;
        } catch (final IOException e) {
            throw e.getCause() instanceof RocksDBException ? e : StoreErrors.cannotReach(folder, e.toString(), e);
        } finally {
            if (!ok) {
                proof.close();
            }
        }
    }

    private void run() throws IOException {
        final Manifest found = findManifest();
        if (found == null) {
            return;
        }
        manifest = found;
        try {
            // First, since RocksDB takes a folder that it may not list for one that is gone.
            final List<Path> logs = LogSync.logsOf(files);
            final Catalog catalog = readCatalog(found);
            final List<Path> neededLogs = logs.stream()
                    .filter(log -> LogSync.numberOf(log) >= catalog.oldestLog())
                    .toList();
            checkTables(catalog);
            checkLogs(neededLogs, catalog, found);
            hideRecycledFragments(neededLogs);
            if (lostTables.isEmpty()) {
                checkProgress(open());
            }
        } catch (final RocksDBException e) {
            losses.add("the database cannot be opened: " + damageIn(e));
        }
        if (!losses.isEmpty() && !found.isWhole()) {
            losses.add(0, found.file() + " is damaged at byte " + found.damagedAt());
        }
    }

    private @Nullable Manifest findManifest() throws IOException {
        try {
            return Manifest.read(Manifest.find(files));
        } catch (final NoSuchFileException e) {
            losses.add(e.getFile() + " is missing");
            final Path newest = Manifest.newest(files);
            return newest == null ? null : Manifest.read(newest);
        }
    }

    private Catalog readCatalog(final Manifest found) throws IOException, RocksDBException {
        // RocksDB skips zeros in a manifest, and would go on with the edits behind them.
        final boolean misleads = found.hasEditsBehindDamage() || RecycledFragments.areIn(found.file());
        if (losses.isEmpty() && !misleads && NativePaths.isFoundByRocksDb(files)) {
            try {
                return Catalog.read(files);
            } catch (final RocksDBException e) {
                // It takes an edit that is cut short for the work of a crash, but not one that lacks a sector.
                if (found.isWhole() || StoreErrors.isOfEnvironment(e)) {
                    throw e;
                }
            }
        }
        return Catalog.read(view().path());
    }

    private void checkTables(final Catalog catalog) throws IOException {
        tables = catalog.tables();
        for (final TableFile table : tables) {
            final String loss = table.lossIn(files);
            if (loss != null) {
                lostTables.add(table);
                losses.add(loss);
            }
        }
    }

    private void checkLogs(final List<Path> logs, final Catalog catalog, final Manifest found) throws IOException {
        final boolean hasWrites =
                WriteAheadLogs.check(logs, catalog.flushedSequence() + 1, identity.wasAlwaysSynced(), losses::add);
        // The progress of an earlier start says nothing of the last one, which another release may have made.
        final boolean isNoted = identity.progress().boot() == identity.bootCount();
        if (isNoted && identity.progress().isFinal()) {
            return;
        }
        if (logs.isEmpty()) {
            // A backup that notes no progress has been flushed too, and no crash has torn its manifest.
            if (identity.bootCount() > 0 || !found.isWhole()) {
                losses.add("the *.log files in " + files + " are missing, which held its latest writes");
            }
        } else if (!found.isWhole()
                && !hasWrites
                && !(isNoted && identity.wasAlwaysSynced())
                && LogSync.numberOf(logs.get(0)) != catalog.oldestLog()) {
            // Nothing else would show that the damaged edit was a flush.
            losses.add("the log number " + catalog.oldestLog() + " is missing in " + files);
        }
    }

    private void hideRecycledFragments(final List<Path> logs) throws IOException {
        for (final Path log : logs) {
            if (RecycledFragments.areIn(log)) {
                logsWithRecycledFragments.add(log);
                RecycledFragments.replaceTypesIn(view().copyOf(log));
            }
        }
    }

    private void checkProgress(final Database opened) throws IOException {
        long boots = identity.bootCount();
        try {
            final StoreSummary summary = StoreSummary.read(opened.db());
            boots = summary.bootCount();
            keyCount = summary.keyCount();
        } catch (final RocksDBException e) {
            unreadSummary = damageIn(e);
        } catch (final DamagedRecordException e) {
            unreadSummary = "the record " + e.getMessage();
        }
        if (boots < identity.bootCount()) {
            losses.add(files + " is from start " + boots + " of the node, older than " + StoreIdentity.FILE
                    + " beside it, so files are missing or were replaced");
        } else if (opened.sequence() < identity.progress().sequence()) {
            losses.add(files + " ends with change " + opened.sequence() + ", but had reached change "
                    + identity.progress().sequence() + ", so its newest log or table file is lost");
        }
    }

    /** {@return why keys may be missing or out of date anywhere in the store} */
    List<String> losses() {
        return losses;
    }

    /** {@return why the record that counts keys and starts cannot be read, without which no node starts; null if it can} */
    @Nullable
    String unreadSummary() {
        return unreadSummary;
    }

    /** {@return how many keys the database has counted} */
    long keyCount() {
        return keyCount;
    }

    /** {@return the database, open for reading; null if it cannot be opened} */
    @Nullable
    Database database() {
        return database;
    }

    /** Refuses a store that no node may start from. Returns its database, open for reading. */
    Database requireWhole() throws IOException {
        requireNoFailedRead();
        final String problem = losses.isEmpty() ? unreadSummary : losses.get(0);
        if (problem != null) {
            throw StoreErrors.damaged(folder, problem, null);
        }
        return Objects.requireNonNull(database, "a database that does not open is a loss");
    }

    /** What a disk has failed to read is lost to a restore. But the fault may pass, so it is no verdict on the store. */
    void requireNoFailedRead() throws IOException {
        if (failedRead != null) {
            throw StoreErrors.cannotUse(folder, failedRead);
        }
    }

    /** Mends the torn ends of manifest and logs that RocksDB would not open. The only change that is made here, and only to a whole store. */
    void mendTornEnds() throws IOException {
        requireWhole();
        if (view != null && manifest != null) {
            manifest.cutOffDamage(manifest.file());
        }
        for (final Path log : logsWithRecycledFragments) {
            RecycledFragments.replaceTypesIn(log);
        }
    }

    /** Verifies the table files that are there, as {@link TableFile#verify} does. Returns a line for each damaged one, which then counts as lost. */
    List<String> verifyTables(final boolean readsBlocks) throws IOException {
        final List<String> problems = new ArrayList<>();
        for (final TableFile table : tables) {
            try {
                if (!lostTables.contains(table)) {
                    table.verify(source(), readsBlocks);
                }
            } catch (final RocksDBException e) {
                problems.add(files.resolve(table.name()) + ": " + damageIn(e));
                lostTables.add(table);
            }
        }
        return problems;
    }

    /** Opens what is left of the database: all but the table files that cannot be opened. Null if nothing is. */
    @Nullable
    Database salvage() throws IOException {
        losses.addAll(verifyTables(false));
        if (!lostTables.isEmpty()) {
            closeDatabase();
            view().leaveOut(lostTables);
            try {
                open();
            } catch (final RocksDBException e) {
                losses.add("the rest of the database cannot be opened: " + damageIn(e));
            }
        }
        return database;
    }

    private Database open() throws IOException, RocksDBException {
        final Database opened = Database.open(source(), Database.Access.READ_ONLY, memoryBytes);
        database = opened;
        return opened;
    }

    private DatabaseView view() throws IOException {
        if (view == null) {
            view = DatabaseView.of(files, Objects.requireNonNull(manifest, "only a manifest names files"));
        }
        return view;
    }

    private Path source() {
        return view == null ? files : view.path();
    }

    /** RocksDB's words for damage, with the paths that the user knows. Throws for a fault of the environment, except a failed read. */
    String damageIn(final RocksDBException e) throws IOException {
        if (StoreErrors.isFailedRead(e)) {
            failedRead = e;
        } else if (StoreErrors.isOfEnvironment(e)) {
            throw StoreErrors.cannotUse(folder, e);
        }
        return String.valueOf(e.getMessage()).replace(source().toString(), files.toString());
    }

    private void closeDatabase() {
        if (database != null) {
            database.close();
            database = null;
        }
    }

    @Override
    public void close() {
        closeDatabase();
        if (view != null) {
            view.close();
        }
    }
}
