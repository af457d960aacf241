package io.quorate.rocksdb.internal.database;

import org.rocksdb.InfoLogLevel;
import org.rocksdb.Logger;

/** Drops what RocksDB says beside its answers. Its default logger would write a file into the folder. */
public final class SilentLogger extends Logger {
    public SilentLogger() {
        super(InfoLogLevel.FATAL_LEVEL);
    }

    @Override
    protected void log(final InfoLogLevel level, final String message) {
        // Errors come as exceptions too.
    }
}
