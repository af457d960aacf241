package io.quorate.rocksdb.internal.folder;

import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.database.Folders;
import io.quorate.rocksdb.internal.database.WriteAheadLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Stream;

/**
 * A temporary folder in which RocksDB can read a database that it would refuse in its own place. It has links to the files, and a copy of the
 * manifest's whole edits, so the database itself stays as it is.
 */
final class DatabaseView implements AutoCloseable {
    /** The tag of RocksDB's {@code VersionEdit} for a file that is no longer needed. Its level and its number follow. */
    private static final int DELETED_FILE = 6;

    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 1 << VARINT_BITS;

    private final Path path;
    private final Path manifestCopy;

    private DatabaseView(final Path path, final Manifest manifest) {
        this.path = path;
        this.manifestCopy = path.resolve(manifest.file().getFileName());
    }

    static DatabaseView of(final Path database, final Manifest manifest) throws IOException {
        final DatabaseView view = new DatabaseView(newFolder(), manifest);
        try (Stream<Path> files = Files.list(database.toAbsolutePath())) {
            for (final Path file : files.toList()) {
                Files.createSymbolicLink(view.path.resolve(file.getFileName()), file);
            }
            final Path current = view.path.resolve(Manifest.CURRENT);
            Files.deleteIfExists(current);
            Files.writeString(current, manifest.file().getFileName() + "\n");
            manifest.cutOffDamage(view.copyOf(manifest.file()));
            return view;
        } catch (final IOException | RuntimeException e) {
            view.close();
            throw e;
        }
    }

    private static Path newFolder() throws StoreRefusedException {
        try {
            return Files.createTempDirectory("quorate-view");
        } catch (final IOException e) {
            throw new StoreRefusedException(
                    "a temporary directory is needed to read this store (" + e
                            + "): set -Djava.io.tmpdir in QUORATE_JAVA_OPTS to one that this user may write to",
                    e);
        }
    }

    Path path() {
        return path;
    }

    /** Replaces the link to a file of the database by a copy that may be changed, and returns that. */
    Path copyOf(final Path file) throws IOException {
        final Path copy = path.resolve(file.getFileName());
        Files.delete(copy);
        // From a stream, since the copy of a file would take over the rights of a read-only backup.
        try (InputStream content = Files.newInputStream(file)) {
            Files.copy(content, copy);
        }
        return copy;
    }

    /** Takes table files off the list. Their keys then have the older values that other files hold, or none. */
    void leaveOut(final Collection<TableFile> tables) throws IOException {
        for (final TableFile table : tables) {
            final ByteArrayOutputStream edit = new ByteArrayOutputStream();
            for (final long number : new long[] {DELETED_FILE, table.level(), table.number()}) {
                long rest = number;
                for (; rest >= VARINT_MORE; rest >>>= VARINT_BITS) {
                    edit.write((int) rest | VARINT_MORE);
                }
                edit.write((int) rest);
            }
            WriteAheadLog.append(manifestCopy, edit.toByteArray());
        }
    }

    @Override
    public void close() {
        try {
            Folders.deleteAll(path);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
