/** What operations run in: a pool of slots, their lock-free event queues, and the limits on work in progress. */
@NullMarked
package io.quorate.engine.internal.slot;

import org.jspecify.annotations.NullMarked;
