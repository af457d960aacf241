/**
 * Internal: turns client calls (blocking, future, callback, batch) into engine operations and delivers their results. May change at any time.
 */
@NullMarked
package io.quorate.call.internal;

import org.jspecify.annotations.NullMarked;
