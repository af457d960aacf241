/** Reads and scans, and the cache of records. */
@NullMarked
package io.quorate.rocksdb.internal.read;

import org.jspecify.annotations.NullMarked;
