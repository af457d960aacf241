/** Draws the results of comparisons as SVG. */
@NullMarked
package io.quorate.comparison.internal.plot;

import org.jspecify.annotations.NullMarked;
