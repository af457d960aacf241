/** Keeps a load from harming the other users of its servers. */
@NullMarked
package io.quorate.load.internal.guard;

import org.jspecify.annotations.NullMarked;
