/** Reads YCSB's workload files. */
@NullMarked
package io.quorate.load.ycsb;

import org.jspecify.annotations.NullMarked;
