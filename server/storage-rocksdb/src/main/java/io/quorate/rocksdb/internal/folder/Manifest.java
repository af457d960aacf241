package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.WriteAheadLog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file in which RocksDB lists the table files of a database, as a row of edits. It has the framing of a {@link WriteAheadLog}.
 *
 * @param file where it is
 * @param damagedAt where its whole edits end, in bytes; -1 if it has nothing else
 * @param hasEditsBehindDamage whether a whole edit follows the damage
 */
record Manifest(Path file, long damagedAt, boolean hasEditsBehindDamage) {
    /** The file that names the manifest. */
    static final String CURRENT = "CURRENT";

    private static final Pattern NAME = Pattern.compile("MANIFEST-\\d{1,18}\n");

    static Manifest read(final Path file) throws IOException {
        final WriteAheadLog edits = WriteAheadLog.read(file);
        return new Manifest(edits.file(), edits.damagedAt(), edits.hasWritesBehindDamage());
    }

    /** {@return the file that the database names, whether or not it exists} */
    static Path find(final Path database) throws IOException {
        final Path current = database.resolve(CURRENT);
        final String name = Files.readString(current, StandardCharsets.ISO_8859_1);
        if (!NAME.matcher(name).matches()) {
            throw new NoSuchFileException("the name of the manifest in " + current);
        }
        return database.resolve(name.strip());
    }

    /** {@return the file that a database has most likely named; null if it has none} */
    static @Nullable Path newest(final Path database) throws IOException {
        if (Files.notExists(database)) {
            return null;
        }
        try (Stream<Path> files = Files.list(database)) {
            return files.filter(file -> NAME.matcher(file.getFileName() + "\n").matches())
                    .max(Comparator.comparingLong(
                            file -> Long.parseLong(file.getFileName().toString().replace("MANIFEST-", ""))))
                    .orElse(null);
        }
    }

    boolean isWhole() {
        return damagedAt < 0;
    }

    /** Removes all but the whole edits from the manifest, or from a copy of it. */
    void cutOffDamage(final Path copy) throws IOException {
        if (!isWhole()) {
            try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                channel.truncate(damagedAt);
                channel.force(true);
            }
        }
    }
}
