package io.quorate.rocksdb;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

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

    private static final Pattern NAME = Pattern.compile("MANIFEST-\\d+\n");

    /** @throws NoSuchFileException if the database has none, or does not name one */
    static Manifest read(final Path database) throws IOException {
        final WriteAheadLog edits = WriteAheadLog.read(find(database));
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
