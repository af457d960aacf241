package io.quorate.rocksdb.internal.database;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the folder of a store that says that a block of its database is damaged.
 *
 * <p>RocksDB takes no more writes once a compaction has met damage, and begins that compaction again at each start. So a store with this mark is not
 * compacted. Thread-safe.
 */
public final class DamageMark {
    static final String FILE = "damaged";

    /** How to get rid of the damage. */
    static final String CURE =
            "start the node with an empty directory, and it gets its keys from the other replicas; if"
                    + " there are none, save what is left by 'quorate cluster restore --accept-loss' from this directory into a new"
                    + " cluster";

    private static final Logger LOG = LoggerFactory.getLogger(DamageMark.class);

    private final Path file;

    public DamageMark(final Path folder) {
        this.file = folder.resolve(FILE);
    }

    public boolean isSet() {
        return Files.exists(file);
    }

    /** Marks a store that takes no more writes, and returns what to tell the operator. */
    public String stopped(final Throwable damage) {
        return "a file of its store is damaged: " + damage.getMessage() + ": "
                + (set(damage) ? "start the node again, and it serves all but the damaged keys. To mend them, " : "")
                + CURE;
    }

    /** False if the disk does not take the mark. */
    boolean set(final Throwable damage) {
        try {
            Files.writeString(file, damage.getMessage() + "\n", StandardCharsets.UTF_8);
            return true;
        } catch (final IOException e) {
            LOG.warn("{} cannot be written, so the next start will not know of the damage", file, e);
            return false;
        }
    }

    void clear() throws IOException {
        Files.deleteIfExists(file);
    }
}
