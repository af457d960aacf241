/** Checks whether a recorded history meets the guarantees of a consistency level. */
@NullMarked
package io.quorate.testkit.check;

import org.jspecify.annotations.NullMarked;
