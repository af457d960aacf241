/** The background work of a store that votes: moving keys, repairing, purging tombstones, reclaiming space. */
@NullMarked
package io.quorate.node.internal.upkeep;

import org.jspecify.annotations.NullMarked;
