/** The files in which comparisons store what they have measured. */
@NullMarked
package io.quorate.bench.results;

import org.jspecify.annotations.NullMarked;
