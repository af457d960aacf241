/** What the benchmarks share, and the allocation gate. */
@NullMarked
package io.quorate.bench.internal;

import org.jspecify.annotations.NullMarked;
