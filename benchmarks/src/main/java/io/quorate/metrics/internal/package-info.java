/** Records a client's counters, latencies and events. */
@NullMarked
package io.quorate.metrics.internal;

import org.jspecify.annotations.NullMarked;
