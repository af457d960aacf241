/**
 * Drives the state machines of atomic keys: their callers, phases, ballots and timers. The protocol itself is in
 * {@link io.quorate.quorum.internal.atomic}, which has no threads.
 *
 * <h2>The life of a call</h2>
 *
 * <pre>
 * admitted -&gt; posted -&gt; (in the backlog) -&gt; with a driver -&gt; phase, phase, ... -&gt; answered
 * \_ its caller _/      \____________________ the worker of the mailbox ___________________/
 * </pre>
 *
 * <ol>
 *   <li><b>Admitted.</b> {@link AtomicEngine} checks the call, counts it as in flight, and posts it to the {@link Mailbox}.
 *   <li><b>In the {@link Backlog},</b> only if too many keys are busy. It has sent nothing, so it can still fail as not applied.
 *   <li><b>With a {@link KeyDriver},</b> which has one machine, its phase and its timer. Each get has a driver of its own. All
 *       writes of a key share one, so they keep their order and share rounds. {@link WriteDrivers} keeps it afterwards, if it
 *       knows something that saves a round trip.
 *   <li><b>Phases.</b> Each runs in a slot, like a plain operation, and posts its result back. Events only mark a driver as
 *       due. {@link KeyDrivers} lets it proceed after the series of events, so calls that arrive together leave together.
 *   <li><b>Answered,</b> once, by {@link Answers}.
 * </ol>
 *
 * <p>A lease is a chain of such calls. {@link LeaseWaiter} queues and claims, and {@link LeaseHolder} renews and releases.
 *
 * <h2>Threads</h2>
 *
 * <p>The mailbox has no thread. Whoever posts to it becomes its <i>worker</i>, or leaves the task to the present one. Only
 * the worker touches the state of this package, so that needs no lock.
 *
 * <pre>
 * free &lt;-&gt; working &lt;-&gt; in user code --- evicted by the watchdog --&gt; free
 * </pre>
 *
 * <ul>
 *   <li><b>No task is lost.</b> A thread adds its task, and then looks for a worker. A worker leaves, and then looks for tasks.
 *   <li><b>A caller runs only its own user code,</b> since it may hold locks. Each piece names its <i>origin</i>, the call that
 *       it belongs to. The pieces of other origins wait for an event loop or the timer.
 *   <li><b>User code may block,</b> and leases must be renewed all the same. So it runs only where all state is consistent, and
 *       the watchdog may take the mailbox away meanwhile. The evicted thread leaves by an exception, and touches nothing.
 *       The next worker repeats its step; {@link UserChange} keeps the result of an update function for that.
 *   <li><b>After an eviction,</b> user code is <i>offloaded</i> to spare threads for a while, since it is likely to block once more.
 * </ul>
 *
 * <h2>Faults</h2>
 *
 * <p>A driver with calls always has a phase or a timer. If a step throws, the driver fails all its calls. Those with an
 * attempt that may be stored end in doubt.
 */
@NullMarked
package io.quorate.engine.internal.atomic;

import org.jspecify.annotations.NullMarked;
