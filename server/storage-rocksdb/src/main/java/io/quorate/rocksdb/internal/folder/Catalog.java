package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.NativeLibrary;
import io.quorate.rocksdb.internal.database.SilentLogger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.rocksdb.AbstractWalFilter;
import org.rocksdb.Logger;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WalProcessingOption;
import org.rocksdb.WriteBatch;

/**
 * What RocksDB reads in a manifest.
 *
 * @param tables the table files
 * @param flushedSequence the number of the last change in them
 * @param oldestLog logs with a lower number are obsolete; 0 if there is no log
 */
public record Catalog(List<TableFile> tables, long flushedSequence, long oldestLog) {
    /** With a limit, RocksDB opens only a few table files. This is its lowest. */
    private static final int OPEN_FILES = 20;

    /** Changes nothing, and needs neither the table files nor the logs to be whole. */
    public static Catalog read(final Path database) throws IOException, RocksDBException {
        NativeLibrary.load(database);
        try (Logger logger = new SilentLogger();
                NoReplay logs = new NoReplay();
                Options options = new Options()
                        .setParanoidChecks(false)
                        .setSkipStatsUpdateOnDbOpen(true)
                        .setMaxOpenFiles(OPEN_FILES)
                        .setWalFilter(logs)
                        .setLogger(logger);
                RocksDB db = RocksDB.openReadOnly(options, database.toString())) {
            return new Catalog(TableFile.allOf(db), db.getLatestSequenceNumber(), logs.oldest);
        }
    }

    private static final class NoReplay extends AbstractWalFilter {
        private long oldest;

        @Override
        public void columnFamilyLogNumberMap(final Map<Integer, Long> logs, final Map<String, Integer> families) {
            oldest = logs.getOrDefault(0, 0L);
        }

        @Override
        public LogRecordFoundResult logRecordFound(
                final long log, final String file, final WriteBatch batch, final WriteBatch changed) {
            return new LogRecordFoundResult(WalProcessingOption.STOP_REPLAY, false);
        }

        @Override
        public String name() {
            return "no-replay";
        }
    }
}
