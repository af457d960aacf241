/** A storage engine on RocksDB, for nodes that keep their data. */
@NullMarked
package io.quorate.rocksdb.internal;

import org.jspecify.annotations.NullMarked;
