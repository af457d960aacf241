/** Tells a user's listener what happens, shields the engine from its exceptions, and estimates reply times. */
@NullMarked
package io.quorate.engine.internal.observe;

import org.jspecify.annotations.NullMarked;
