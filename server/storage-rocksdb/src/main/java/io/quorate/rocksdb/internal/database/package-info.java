/** The open RocksDB, the format of its records and logs, and its errors. All other packages build on it. */
@NullMarked
package io.quorate.rocksdb.internal.database;

import org.jspecify.annotations.NullMarked;
