/** Starts operations at their intended times, whatever happened to earlier ones. */
@NullMarked
package io.quorate.load.internal.engine;

import org.jspecify.annotations.NullMarked;
