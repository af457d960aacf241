/** The metrics of a running load. */
@NullMarked
package io.quorate.load.internal.live;

import org.jspecify.annotations.NullMarked;
