package io.quorate.rocksdb.internal.database;

import io.quorate.node.internal.StoreRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Tells faults of the environment from damage, and words both. It goes by RocksDB's codes and RocksDB's own words: the system's texts are
 * translated.
 */
public final class StoreErrors {
    private StoreErrors() {}

    /** Whether the system has refused a call, which says nothing of the data. RocksDB wraps some of these errors as corruption. */
    public static boolean isOfEnvironment(final RocksDBException e) {
        return e.getStatus() == null
                || e.getStatus().getCode() == Status.Code.IOError
                || String.valueOf(e.getMessage()).contains("IO error: ");
    }

    /** Whether something has failed because a block is not what was written. */
    public static boolean isDamage(final Throwable problem) {
        return problem instanceof RocksDBException e
                && !isOfEnvironment(e)
                && e.getStatus().getCode() == Status.Code.Corruption;
    }

    /** A bad sector. A file that cannot be opened, as for lack of descriptors, says nothing of the disk. */
    public static boolean isFailedRead(final @Nullable Throwable problem) {
        return problem instanceof RocksDBException
                && String.valueOf(problem.getMessage()).contains("While pread");
    }

    /** What to say about a database that does not open, or does not take the first write. */
    public static IOException cannotUse(final Path folder, final RocksDBException e) {
        if (WriteErrors.isDiskFull(e)) {
            return new IOException("the disk of " + folder + " is full: free some space, then start the node again", e);
        }
        if (isFailedRead(e)) {
            return new IOException(
                    "the disk of " + folder + " has failed a read: " + e.getMessage() + "; check the disk. If the error"
                            + " stays, use another disk, and " + DamageMark.CURE,
                    e);
        }
        if (WriteErrors.isRefusedAppend(e)) {
            return new IOException(WriteErrors.refusal(folder, e), e);
        }
        return isOfEnvironment(e) ? cannotReach(folder, e.getMessage(), e) : damaged(folder, e.getMessage(), e);
    }

    public static IOException cannotReach(final Path folder, final @Nullable String what, final Exception cause) {
        return new IOException(
                folder + " cannot be opened: " + what
                        + "; check the owner of its files, 'ulimit -n', the quota and the disk",
                cause);
    }

    public static StoreRefusedException damaged(
            final Path folder, final @Nullable String what, final @Nullable Exception cause) {
        return new StoreRefusedException(
                folder + " is damaged: " + what + ". 'quorate node check' lists all damage. Put the files back if you"
                        + " can; otherwise move the directory aside, " + DamageMark.CURE,
                cause);
    }
}
