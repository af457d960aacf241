/** Finds the ring, keeps it current, and decides which nodes belong to it. */
@NullMarked
package io.quorate.engine.internal.ring;

import org.jspecify.annotations.NullMarked;
