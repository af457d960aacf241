/** Copies of a store, and how another process asks a running node for one. */
@NullMarked
package io.quorate.rocksdb.internal.backup;

import org.jspecify.annotations.NullMarked;
