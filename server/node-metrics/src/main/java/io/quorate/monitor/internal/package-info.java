/** The HTTP server, and the metrics of the load generator. */
@NullMarked
package io.quorate.monitor.internal;

import org.jspecify.annotations.NullMarked;
