/** Gathers stores into batches, and writes each batch with one sync. */
@NullMarked
package io.quorate.rocksdb.internal.commit;

import org.jspecify.annotations.NullMarked;
