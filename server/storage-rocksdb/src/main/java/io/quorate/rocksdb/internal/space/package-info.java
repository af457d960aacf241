/** The space of a store on its disk, and the compactions that give it back. */
@NullMarked
package io.quorate.rocksdb.internal.space;

import org.jspecify.annotations.NullMarked;
