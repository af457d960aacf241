/** Sync before vote: the state machine that decides when a store votes, and rebuilds it if it lacks data. */
@NullMarked
package io.quorate.node.internal.sync;

import org.jspecify.annotations.NullMarked;
