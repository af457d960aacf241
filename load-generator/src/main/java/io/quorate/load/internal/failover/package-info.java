/** A failover, explained: the user's commands that cause it, and what it cost. */
@NullMarked
package io.quorate.load.internal.failover;

import org.jspecify.annotations.NullMarked;
