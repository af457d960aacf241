/** Reads without a round trip. Begin with {@link io.quorate.near.NearCache#builder}. */
@NullMarked
package io.quorate.near;

import org.jspecify.annotations.NullMarked;
