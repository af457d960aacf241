/** A lock provider for ShedLock 6 and 7, on atomic keys. */
@NullMarked
package io.quorate.shedlock;

import org.jspecify.annotations.NullMarked;
