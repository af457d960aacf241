package io.quorate.rocksdb.internal.database;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** What {@link Files} lacks for folders. */
public final class Folders {
    private static final boolean CAN_SYNC = !System.getProperty("os.name", "").startsWith("Windows");

    private Folders() {}

    /** Makes the names in a folder durable. */
    public static void sync(final Path folder) throws IOException {
        if (CAN_SYNC) {
            try (FileChannel names = FileChannel.open(folder)) {
                names.force(true);
            }
        }
    }

    public static void deleteAll(final Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
