/** The targets that come with the load generator: Quorate clusters, simulated servers, and one that does nothing. */
@NullMarked
package io.quorate.load.internal.target;

import org.jspecify.annotations.NullMarked;
