/** Drives the state machines of atomic keys: their callers, phases, ballots and timers. */
@NullMarked
package io.quorate.engine.internal.atomic;

import org.jspecify.annotations.NullMarked;
