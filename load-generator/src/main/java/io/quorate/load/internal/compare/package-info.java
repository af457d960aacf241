/** Compares recorded runs and detects regressions beyond chance. */
@NullMarked
package io.quorate.load.internal.compare;

import org.jspecify.annotations.NullMarked;
