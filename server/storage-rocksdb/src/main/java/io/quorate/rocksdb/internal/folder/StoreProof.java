package io.quorate.rocksdb.internal.folder;

import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.LogSync;
import io.quorate.rocksdb.internal.database.NativePaths;
import io.quorate.rocksdb.internal.database.StoreErrors;
import io.quorate.rocksdb.internal.database.StoreSummary;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
final class StoreProof {
    private final Inspection inspection;
    private final Path files;
    private final StoreIdentity identity;
    private final List<String> losses = new ArrayList<>();
    private final List<TableFile> presentTables = new ArrayList<>();
    private final List<TableFile> lostTables = new ArrayList<>();
    private final List<Path> logsWithRecycledFragments = new ArrayList<>();

    private @Nullable String unreadSummary;
    private long keyCount;

    private StoreProof(final Inspection inspection, final StoreIdentity identity) {
        this.inspection = inspection;
        this.files = inspection.files();
        this.identity = identity;
    }

    /**
     * Takes the inspection over: the verdict closes it, or else this call.
     *
     * @throws IOException only for faults of the environment, which leave open whether the store is whole
     */
    static Verdict verdictOn(final Inspection inspection, final StoreIdentity identity) throws IOException {
        final StoreProof proof = new StoreProof(inspection, identity);
        boolean ok = false;
        try {
            proof.run();
            ok = true;
            return proof.verdict();
        } catch (final StoreRefusedException e) {
            throw e;
        } catch (final IOException e) {
            throw e.getCause() instanceof RocksDBException
                    ? e
                    : StoreErrors.cannotReach(inspection.folder(), e.toString(), e);
        } finally {
            if (!ok) {
                inspection.close();
            }
        }
    }

    private Verdict verdict() {
        return new Verdict(
                inspection,
                List.copyOf(losses),
                List.copyOf(presentTables),
                List.copyOf(lostTables),
                unreadSummary,
                keyCount,
                new TornEnds(inspection.replacedManifest(), List.copyOf(logsWithRecycledFragments)));
    }

    private void run() throws IOException {
        final Manifest found = findManifest();
        if (found == null) {
            return;
        }
        inspection.follow(found);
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
                checkProgress(inspection.open());
            }
        } catch (final RocksDBException e) {
            losses.add("the database cannot be opened: " + inspection.damageIn(e));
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
        return Catalog.read(inspection.view().path());
    }

    private void checkTables(final Catalog catalog) throws IOException {
        for (final TableFile table : catalog.tables()) {
            final String loss = table.lossIn(files);
            if (loss == null) {
                presentTables.add(table);
            } else {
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
                RecycledFragments.replaceTypesIn(inspection.view().copyOf(log));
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
            unreadSummary = inspection.damageIn(e);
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
}
