/**
 * Deterministic simulation. The real client engine and the real storage nodes run in one thread, on virtual time. A
 * seed decides how the network misbehaves, and when machines crash, pause or have wrong clocks.
 * {@link io.quorate.testkit.simulation.FaultClass} lists the faults, {@link io.quorate.testkit.simulation.Simulation}
 * the checks, and {@link io.quorate.testkit.simulation.PlantedBug} the bugs that the checks are known to find.
 *
 * <p><b>Not simulated.</b> Threads: other tools look for races. Faults of kernels and firmware: a disk loses only
 * unsynced data, and a message arrives intact or not at all. Peers that lie.
 *
 * <p><b>The claim.</b> With {@link io.quorate.quorum.Consistency#QUORUM}, R+W&gt;N and no skew between the clients'
 * wall clocks, histories are linearizable per key, in version order, provided that no operation takes less than one
 * tick of the wall clock (1 ms). The simulation ensures that by delaying every message by at least half a tick.
 *
 * <p><b>Why it holds.</b> A put's timestamp carries the millisecond in which it was stamped. If clocks agree, a hybrid
 * clock never runs ahead of wall time, unless one client makes 32,768 stamps in a millisecond. A client that has seen a
 * put's effect, even as the reply to its own put, has waited for two messages. So the wall clock has advanced, and that
 * client's next timestamp is higher. Write-back does the rest: every later read quorum meets the version that a get has
 * returned.
 *
 * <p><b>Its limits.</b> Within one millisecond, versions of different clients are ordered by a counter whose start is
 * derived from the writer id. With faster messages, a put can begin after another client's put was acknowledged in the
 * same millisecond, get the lower version, and never be seen; its result says {@code superseded}. With clock skew, the
 * same can happen within the skew. {@link io.quorate.quorum.Consistency#LINEARIZABLE} needs neither condition, because
 * its puts first read the newest version. The simulation shows all three cases when asked: see
 * {@link io.quorate.testkit.simulation.SimulationOptions.Builder#minDelayNs} and
 * {@link io.quorate.testkit.simulation.SimulationOptions.Builder#maxSkewMs}.
 */
@NullMarked
package io.quorate.testkit.simulation;

import org.jspecify.annotations.NullMarked;
