package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tells logs that a crash has torn from those that were damaged or lost later.
 *
 * <p>RocksDB reads a log up to the first write that is not whole, and takes the rest for the work of a crash. That is right for the last write,
 * which was never acknowledged. But each write is synced before the next one begins. So where a write begins behind damage, the damage came after the
 * sync, and what RocksDB would drop was acknowledged.
 *
 * <p>The next write may be in the next log. It continues at the number where the whole writes before it end, if nothing is missing between them: a
 * crash, or a full disk, leaves part of a write that never got a number.
 */
public final class WriteAheadLogs {
    private WriteAheadLogs() {}

    /**
     * Looks for lost writes.
     *
     * @param logs those that the database still needs, oldest first
     * @param firstNumber of the first change that no table file holds
     * @param wereAlwaysSynced if not, a crash may lose a write and keep a later one, so only the start of the first log is judged
     * @param problems takes a line for each loss
     * @return whether it has found a whole write
     */
    public static boolean check(
            final List<Path> logs,
            final long firstNumber,
            final boolean wereAlwaysSynced,
            final Consumer<String> problems)
            throws IOException {
        WriteAheadLog torn = null;
        long end = firstNumber;
        boolean hasWrites = false;
        for (final Path file : wereAlwaysSynced ? logs : logs.stream().limit(1).toList()) {
            final WriteAheadLog log = WriteAheadLog.read(file);
            if (log.firstNumber() > end) {
                problems.accept(
                        torn != null
                                ? damageOf(torn)
                                : "the changes " + end + " to " + (log.firstNumber() - 1) + " are missing, which came"
                                        + " before those in " + file);
            }
            if (log.firstNumber() >= 0) {
                torn = null;
                end = log.endNumber();
                hasWrites = true;
            }
            if (log.hasWritesBehindDamage() && wereAlwaysSynced) {
                problems.accept(damageOf(log));
                return hasWrites;
            }
            if (torn == null && log.damagedAt() >= 0) {
                torn = log;
            }
        }
        return hasWrites;
    }

    private static String damageOf(final WriteAheadLog log) {
        return "the log " + log.file() + " is damaged at byte " + log.damagedAt()
                + ", and has acknowledged stores behind it";
    }
}
