/** Measures sides in turn, after they have warmed up. */
@NullMarked
package io.quorate.comparison.internal.rounds;

import org.jspecify.annotations.NullMarked;
