/** Brings a cluster back from the future after all its clocks were set back. Internal: it can change in any release. */
@NullMarked
package io.quorate.node.internal.reset;

import org.jspecify.annotations.NullMarked;
