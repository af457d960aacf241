/** Merges the results of several generators without loss. */
@NullMarked
package io.quorate.load.internal.merge;

import org.jspecify.annotations.NullMarked;
