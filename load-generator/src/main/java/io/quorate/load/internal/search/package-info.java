/** Finds the highest rate that meets objectives, and measures other rates. */
@NullMarked
package io.quorate.load.internal.search;

import org.jspecify.annotations.NullMarked;
