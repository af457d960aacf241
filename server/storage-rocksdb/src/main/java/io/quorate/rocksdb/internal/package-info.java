/** A storage engine on RocksDB, for nodes that keep their data. {@code RocksEngine} assembles it from the packages below. */
@NullMarked
package io.quorate.rocksdb.internal;

import org.jspecify.annotations.NullMarked;
