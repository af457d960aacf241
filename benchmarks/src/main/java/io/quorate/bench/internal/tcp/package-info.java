/** Quorum operations over plain TCP: with real storage nodes, and as a minimal exchange. */
@NullMarked
package io.quorate.bench.internal.tcp;

import org.jspecify.annotations.NullMarked;
