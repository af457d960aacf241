/** The counters of a load, on which {@code cas} and {@code increment} work, and their check. */
@NullMarked
package io.quorate.load.counter;

import org.jspecify.annotations.NullMarked;
