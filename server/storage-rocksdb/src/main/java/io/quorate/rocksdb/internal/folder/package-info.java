/** The folder of a store: its lock and identity, the proof that it is whole, and the watches over it while a node runs. */
@NullMarked
package io.quorate.rocksdb.internal.folder;

import org.jspecify.annotations.NullMarked;
