/** Frees the space of atomic keys that have expired or are deleted. */
@NullMarked
package io.quorate.node.internal.cleanup;

import org.jspecify.annotations.NullMarked;
