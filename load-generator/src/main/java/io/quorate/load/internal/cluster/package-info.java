/** Clusters that a run starts and stops. */
@NullMarked
package io.quorate.load.internal.cluster;

import org.jspecify.annotations.NullMarked;
