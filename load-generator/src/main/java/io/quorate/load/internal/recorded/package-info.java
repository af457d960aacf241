/** Reads recorded runs from their folders. */
@NullMarked
package io.quorate.load.internal.recorded;

import org.jspecify.annotations.NullMarked;
