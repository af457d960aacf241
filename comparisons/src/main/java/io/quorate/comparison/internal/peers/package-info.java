/** Quorate and other clusters under the same loads. */
@NullMarked
package io.quorate.comparison.internal.peers;

import org.jspecify.annotations.NullMarked;
