package io.quorate.rocksdb.internal.database;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Tells a write that surely did not happen from one that may have.
 *
 * <p>A full disk that refuses an append leaves at most a part of the batch in the log. Recovery drops that part, since RocksDB appends nothing
 * behind it, unless padding completes it.
 *
 * <p>A sync that fails is another matter: the batch may be whole on the disk, and no later sync tells whether it is, because the kernel
 * reports a lost page once and then clears the error. So any other error of the log counts as "may have happened".
 *
 * <p>After a flush has found the disk full, RocksDB answers writes with that error, and does not begin them.
 */
public final class WriteErrors {
    private static final Pattern NOT_WRITTEN = Pattern.compile(
            "While appending to file|While open a file for appending|(\\d\\.sst|\\d\\.dbtmp|MANIFEST-\\d+): ");

    private static final Pattern APPEND = Pattern.compile("While appending to file|While open a file for appending");

    private WriteErrors() {}

    static boolean isDiskFull(final RocksDBException e) {
        return e.getStatus() != null && e.getStatus().getSubCode() == Status.SubCode.NoSpace;
    }

    /** Whether a file could not grow, as at a quota. Unless the disk is full, RocksDB then takes no write until it is opened again. */
    public static boolean isRefusedAppend(final RocksDBException e) {
        return StoreErrors.isOfEnvironment(e)
                && APPEND.matcher(String.valueOf(e.getMessage())).find();
    }

    /** Cause and advice for a {@linkplain #isRefusedAppend refused append}. RocksDB has no code for a quota. */
    public static String refusal(final Path folder, final RocksDBException e) {
        return "the disk of " + folder + " is full for this account, or takes no writes (" + e.getMessage()
                + "): raise the quota, free some space, or check the disk and the owner of the files; then start the"
                + " node again";
    }

    public static boolean isSurelyNotWritten(final RocksDBException e) {
        return isDiskFull(e)
                && NOT_WRITTEN.matcher(String.valueOf(e.getStatus().getState())).find();
    }
}
