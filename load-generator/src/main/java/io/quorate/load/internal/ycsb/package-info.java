/** Reads YCSB's workload files. */
@NullMarked
package io.quorate.load.internal.ycsb;

import org.jspecify.annotations.NullMarked;
