/** The checks of atomic operations: on counters, locks, limits and documents. */
@NullMarked
package io.quorate.load.internal.counter;

import org.jspecify.annotations.NullMarked;
