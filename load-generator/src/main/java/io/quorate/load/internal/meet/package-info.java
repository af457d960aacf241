/** Where the generators of one load meet: they agree on seed and start, and bring their results together. */
@NullMarked
package io.quorate.load.internal.meet;

import org.jspecify.annotations.NullMarked;
