/** Compares closed loops of gets and puts, on nodes and on Redis servers. */
@NullMarked
package io.quorate.comparison.internal.loops;

import org.jspecify.annotations.NullMarked;
