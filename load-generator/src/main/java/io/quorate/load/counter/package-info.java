/** The checks of atomic operations: on counters, locks, limits and documents. */
@NullMarked
package io.quorate.load.counter;

import org.jspecify.annotations.NullMarked;
