package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** Lets RocksDB read the database of a folder without changing it: in its place, or through a {@link DatabaseView} once there is one. One thread. */
final class Inspection implements AutoCloseable {
    private final Path folder;
    private final Path files;
    private final long memoryBytes;

    private @Nullable Manifest manifest;
    private @Nullable DatabaseView view;
    private @Nullable Database database;
    private @Nullable RocksDBException failedRead;

    Inspection(final Path folder, final Path files, final long memoryBytes) {
        this.folder = folder;
        this.files = files;
        this.memoryBytes = memoryBytes;
    }

    Path folder() {
        return folder;
    }

    Path files() {
        return files;
    }

    /** Sets the manifest from which a view is made. */
    void follow(final Manifest found) {
        manifest = found;
    }

    /** Makes the view if there is none. All later reads go through it. */
    DatabaseView view() throws IOException {
        if (view == null) {
            view = DatabaseView.of(files, Objects.requireNonNull(manifest, "only a manifest names files"));
        }
        return view;
    }

    /** {@return the manifest, if RocksDB reads a copy of its whole edits instead} */
    @Nullable
    Manifest replacedManifest() {
        return view == null ? null : manifest;
    }

    Database open() throws IOException, RocksDBException {
        final Database opened = Database.open(source(), Database.Access.READ_ONLY, memoryBytes);
        database = opened;
        return opened;
    }

    /** {@return the database, open for reading; null if it is not open} */
    @Nullable
    Database database() {
        return database;
    }

    /** Verifies table files as {@link TableFile#verify} does. Returns the damaged ones in their order, each with a line for the user. */
    Map<TableFile, String> verify(final List<TableFile> tables, final boolean readsBlocks) throws IOException {
        final Map<TableFile, String> damaged = new LinkedHashMap<>();
        for (final TableFile table : tables) {
            try {
                table.verify(source(), readsBlocks);
            } catch (final RocksDBException e) {
                damaged.put(table, files.resolve(table.name()) + ": " + damageIn(e));
            }
        }
        return damaged;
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

    /** What a disk has failed to read is lost to a restore. But the fault may pass, so it is no verdict on the store. */
    void requireNoFailedRead() throws IOException {
        if (failedRead != null) {
            throw StoreErrors.cannotUse(folder, failedRead);
        }
    }

    private Path source() {
        return view == null ? files : view.path();
    }

    void closeDatabase() {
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
