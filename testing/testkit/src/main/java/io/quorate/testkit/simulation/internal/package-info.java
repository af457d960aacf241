/** Faulty protocols that both the simulation and the exhaustive searches must find out. */
@NullMarked
package io.quorate.testkit.simulation.internal;

import org.jspecify.annotations.NullMarked;
