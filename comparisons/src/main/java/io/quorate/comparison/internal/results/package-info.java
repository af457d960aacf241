/** The files in which comparisons store what they have measured. */
@NullMarked
package io.quorate.comparison.internal.results;

import org.jspecify.annotations.NullMarked;
