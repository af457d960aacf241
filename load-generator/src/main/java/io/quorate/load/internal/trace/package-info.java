/** Reads recorded traffic: recognises a trace's format, streams its operations, and learns what a replay must know first. */
@NullMarked
package io.quorate.load.internal.trace;

import org.jspecify.annotations.NullMarked;
