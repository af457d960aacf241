/** Recorders for the times of all operations, by tag. */
@NullMarked
package io.quorate.load.internal.record;

import org.jspecify.annotations.NullMarked;
