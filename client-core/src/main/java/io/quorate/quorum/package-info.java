/** How many replicas an operation asks, and what it guarantees. */
@NullMarked
package io.quorate.quorum;

import org.jspecify.annotations.NullMarked;
