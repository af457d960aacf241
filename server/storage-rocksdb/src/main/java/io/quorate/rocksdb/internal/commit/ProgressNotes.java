package io.quorate.rocksdb.internal.commit;

import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.folder.StoreIdentity;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes the {@code Progress} of a store that syncs each write, once per log. Otherwise a log that is lost or emptied would look like one that never
 * had a write. Only for the thread that writes.
 */
final class ProgressNotes {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressNotes.class);

    private final Database database;
    private final StoreIdentity identity;
    private boolean hasFailed;

    ProgressNotes(final Database database, final StoreIdentity identity) {
        this.database = database;
        this.identity = identity;
    }

    /** To be called after a batch was written, and before it is acknowledged. */
    void afterWrite(final int changeCount) {
        // Each write buffer has a log of its own.
        if (!hasFailed && database.writeBufferEntries() > changeCount) {
            return;
        }
        try {
            identity.noteProgress(database.sequence(), false);
            hasFailed = false;
        } catch (final IOException e) {
            // The write itself is durable, and deletes must go on working on a full disk.
            if (!hasFailed) {
                LOG.warn(
                        "{} cannot be written, which each write now tries again: {}", StoreIdentity.FILE, e.toString());
            }
            hasFailed = true;
        }
    }
}
