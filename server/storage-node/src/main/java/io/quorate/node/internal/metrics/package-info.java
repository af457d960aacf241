/** What the jar with the metrics library does for other parts of the program. */
@NullMarked
package io.quorate.node.internal.metrics;

import org.jspecify.annotations.NullMarked;
