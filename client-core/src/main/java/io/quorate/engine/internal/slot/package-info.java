/**
 * Where operations run: their slots, the shards that own them, and the limits on work in progress.
 *
 * <h2>The life of an operation</h2>
 *
 * <pre>
 * free -&gt; filled -&gt; handed over -&gt; (queued) -&gt; running -&gt; decided -&gt; (lingering) -&gt; retired -&gt; free
 *         \____ its caller ____/   \______________________ the owner of its shard ____________/
 * </pre>
 *
 * <ol>
 *   <li><b>Filled.</b> The caller passes the {@link AdmissionGate}, takes a {@link Slot}, and copies key and value into it.
 *   <li><b>Handed over.</b> {@link Shards} gives the slot an id, which names its {@link Shard}. Every later event finds the
 *       slot by that id, so an event of the slot's previous operation finds nothing.
 *   <li><b>Queued,</b> only if the {@link SendWindow} is full. It has sent nothing, so it can still fail as not applied.
 *   <li><b>Running.</b> The state machine gets replies, failures and ticks, one at a time. It alone counts votes.
 *   <li><b>Decided.</b> The caller has its answer, and its capacity is free. Nothing is sent any more.
 *   <li><b>Lingering,</b> while a send has not ended. Late replies feed read repair, health and metrics. If too many
 *       operations linger, the oldest is <i>disowned</i>: it treats its open sends as failed.
 *   <li><b>Retired.</b> The last send has ended. In the same event the slot is cleared, and returns to the pool.
 * </ol>
 *
 * <p>Up to 128 keys of a batch go through these states together, in a {@code ChunkSlot}. Its weight in the gate, the window
 * and among the lingering operations is its number of keys. A key that needs a state machine moves to an ordinary slot of
 * the same shard.
 *
 * <h2>Threads</h2>
 *
 * <p>A shard has at most one <i>owner</i> at a time, and only the owner touches its operations. So their state needs no
 * lock. {@link ShardAccess} is the only way to become the owner, or to reach it. These threads can own a shard:
 *
 * <ul>
 *   <li><b>An event loop</b> that the transport lends, for as long as it is awake. This is the default transport's path.
 *       What its callbacks start stays on the loop, and takes slots and capacity from the loop's {@link Reserves}.
 *   <li><b>A caller,</b> for its own start or cancel, if the shard has no owner. That saves waking a loop. It may hold
 *       locks, so it never runs other callers' callbacks.
 *   <li><b>A thread of a transport without loops, or the timer,</b> for the moment. It does all work that waits.
 *   <li><b>After the close,</b> a short-lived thread that delivers refusals in the timer's place.
 * </ul>
 *
 * <p>A thread that finds another owner leaves its event in the {@link Inbox}, under a short lock. An event that the owner
 * causes itself waits in the shard's own queue, so events never nest. Replies of a lent loop have a fast path: their store
 * is checked once per frame, and they reach {@code onCheckedReply}. All others reach {@code onReply}. Both end in the same
 * method of the state machine.
 *
 * <h2>An owner that is stuck</h2>
 *
 * <p>Owners run user code, which may block. The watchdog then routes around the shard ({@link StuckShards}), and answers
 * its overdue callers. It never takes the shard, since the owner may be amid an event. The two share only one word per
 * slot, its {@code AnswerRight}. An operation that was answered in this way goes through its remaining states when the
 * owner returns, but does not begin to write, and tells nobody.
 *
 * <h2>Faults</h2>
 *
 * <p>Any step can run out of memory, and transports and listeners can throw. An operation must end all the same. So each
 * event catches everything, ends the send that it was about, and asks for a tick.
 */
@NullMarked
package io.quorate.engine.internal.slot;

import org.jspecify.annotations.NullMarked;
