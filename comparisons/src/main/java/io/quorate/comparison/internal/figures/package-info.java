/** Runs the comparisons that the docs show, stores their results, and writes the tables and plots from them. */
@NullMarked
package io.quorate.comparison.internal.figures;

import org.jspecify.annotations.NullMarked;
