package io.quorate.quorum.internal.atomic;

import java.util.List;

/**
 * Where a {@link Proposer} stands.
 *
 * <pre>
 * CHOOSING ---&gt; Reading ---&gt; CLEARED ---&gt; Preparing ---&gt; CHOOSING, with a base ---&gt; Accepting
 *    |             |
 *    |             +--&gt; ClearedToSet ---&gt; Setting
 *    |             +--&gt; Paused, while a rival's round is open
 *    +--&gt; with rivals, where replicas keep a queue: Queued ---&gt; CHOOSING, with a base
 *    +--&gt; without rivals: Preparing, Releasing or Setting at once, or Accepting on a base that was kept
 * </pre>
 *
 * <p>A phase that is lost leads to {@code CLEARED} if only its ballot was too low, and otherwise to a pause or a read.
 */
sealed interface Stage {

    /** No phase is under way, and the next may begin. */
    enum Ready implements Stage {
        /** The next phase depends on what is known of the key and its rivals. */
        CHOOSING,

        /** The next prepare needs no read before it. */
        CLEARED
    }

    /** As {@link Ready#CLEARED}, for a read whose operations are all blind. They may follow it with an ordered {@link ShortSet}. */
    record ClearedToSet(List<Proposal> sets, PhaseResult.Answered read) implements Stage {}

    /** A backoff. */
    record Paused(long untilNs) implements Stage {}

    /** A phase is under way. */
    sealed interface Active extends Stage {

        /** The operations that it is for. */
        List<Proposal> proposals();

        /** The latest of their deadlines. */
        long deadlineNs();
    }

    /** A read between rounds. */
    record Reading(List<Proposal> proposals, long deadlineNs) implements Active {}

    /** A prepare, perhaps a conditional one. If it loses without having been cleared, its ballot may only have been too low. */
    record Preparing(List<Proposal> proposals, long deadlineNs, Ready after) implements Active {}

    /** A prepare that waits for its turn. At {@code leaveNs} it is withdrawn, which makes the replicas answer. */
    record Queued(List<Proposal> proposals, long deadlineNs, long leaveNs) implements Active {}

    /** An accept is under way. */
    sealed interface Proposing extends Active {

        Attempt attempt();

        @Override
        default List<Proposal> proposals() {
            return attempt().proposals();
        }
    }

    /** The next step on a base. If that {@code wasIdle}, a loss suggests a stale ballot, not a rival at work. */
    record Accepting(Attempt attempt, long deadlineNs, Base from, boolean wasIdle) implements Proposing {}

    /** The release of an {@link OwnClaim}. */
    record Releasing(Attempt attempt, long deadlineNs) implements Proposing {}

    /** A {@link ShortSet}. */
    record Setting(Attempt attempt, long deadlineNs, boolean isOrdered) implements Proposing {}
}
