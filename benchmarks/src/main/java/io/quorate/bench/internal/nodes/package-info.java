/** Nodes on loopback, and the loops that load them. */
@NullMarked
package io.quorate.bench.internal.nodes;

import org.jspecify.annotations.NullMarked;
