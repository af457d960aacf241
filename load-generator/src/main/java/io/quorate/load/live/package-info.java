/** The metrics of a running load. */
@NullMarked
package io.quorate.load.live;

import org.jspecify.annotations.NullMarked;
