package io.quorate.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Tells logs that a crash has torn from those that were damaged later.
 *
 * <p>RocksDB reads a log up to the first write that is not whole, and takes the rest for the work of a crash. That is right for the last write,
 * which was never acknowledged. But each write is synced before the next one begins. So where a write begins behind damage, the damage came after the
 * sync, and what RocksDB would drop was acknowledged.
 *
 * <p>The next write may be in the next log. It continues at the number where the whole writes before it end, if nothing is missing between them: a
 * crash, or a full disk, leaves part of a write that never got a number.
 */
final class WriteAheadLogs {
    private WriteAheadLogs() {}

    /**
     * Looks for damage in the logs of a database that always synced.
     *
     * @param problems takes a line for each damaged log
     */
    static void check(final Path database, final Consumer<String> problems) throws IOException {
        WriteAheadLog torn = null;
        long end = 0;
        for (final Path file : LogSync.logsOf(database)) {
            final WriteAheadLog log = WriteAheadLog.read(file);
            if (torn != null && log.firstNumber() > end) {
                report(torn, problems);
            }
            if (log.firstNumber() >= 0) {
                torn = null;
                end = log.endNumber();
            }
            if (log.hasWritesBehindDamage()) {
                report(log, problems);
            } else if (torn == null && log.damagedAt() >= 0) {
                torn = log;
            }
        }
    }

    private static void report(final WriteAheadLog log, final Consumer<String> problems) {
        problems.accept("the log " + log.file() + " is damaged at byte " + log.damagedAt()
                + ", and has acknowledged stores behind it");
    }
}
