/** Checks reads under load against the writes known to be in effect, in constant memory. */
@NullMarked
package io.quorate.load.internal.check;

import org.jspecify.annotations.NullMarked;
