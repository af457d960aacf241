/** Serves the metrics and the health of a storage node over HTTP. */
@NullMarked
package io.quorate.monitor;

import org.jspecify.annotations.NullMarked;
