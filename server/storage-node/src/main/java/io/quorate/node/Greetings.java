package io.quorate.node;

import io.quorate.node.StoreRoster.Phase;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Greets the other members, files their answers, and greets them again, ever less often, for as long as the store waits for news.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class Greetings {
    private static final Logger LOG = LoggerFactory.getLogger(Greetings.class);
    private static final long FIRST_PAUSE_NS = 50_000_000;
    private static final long LONGEST_PAUSE_NS = 1_000_000_000;
    /** For a node that votes and only wants to be known. */
    private static final long LONGEST_QUIET_PAUSE_NS = 10_000_000_000L;

    /** Who waits for the answers. */
    interface Listener {
        /** Whether the store votes. */
        boolean votes();

        /** Whether a member that has answered is to be greeted again. */
        boolean awaitsNewsOf(String member);

        /** A member has answered. */
        void onAnswer();

        /** A member does not answer, or a stranger answers in its place. */
        void onLost(String member);
    }

    private final Peers peers;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final Lineage lineage;
    private final PresentRing ring;
    private final PeerAnswers answers;
    private final Listener listener;
    private final Map<String, Long> pauses = new LinkedHashMap<>();
    /** Members with a timer to be greeted again: one each, however many calls fail. */
    private final Set<String> planned = new LinkedHashSet<>();

    private boolean isClosed;

    Greetings(
            final Peers peers,
            final StoreRoster roster,
            final StoreHistory history,
            final Lineage lineage,
            final PresentRing ring,
            final PeerAnswers answers,
            final Listener listener) {
        this.peers = peers;
        this.roster = roster;
        this.history = history;
        this.lineage = lineage;
        this.ring = ring;
        this.answers = answers;
        this.listener = listener;
    }

    /** Asks all members what they know, and makes this store known to them. */
    void greetAll() {
        ring.others().forEach(this::greet);
    }

    private void greet(final String member) {
        // Without an ID, the other store cannot tell whether this one is of its cluster. A vote shows that.
        final boolean wantsToBeKnown = roster.phase() == Phase.VOTED && (history.isSettled() || listener.votes());
        peers.callAnyone(
                member, new PeerRequest.Greeting(wantsToBeKnown), this::onAnswer, problem -> fail(member, problem));
    }

    private void onAnswer(final PeerAnswer answer) {
        final String member = answer.member();
        if (!isWanted(member)) {
            return;
        }
        try {
            if (!lineage.meet(answer.history(), PeerAnswers.storesOf(answer), answer.hasVoted())) {
                answers.putStranger(answer);
                greetLater(member);
                listener.onLost(member);
                return;
            }
            // First: this store may be the one from which others have to hear of them.
            roster.learn(answer.votes() ? PeerAnswers.storesOf(answer) : answer.stores());
        } catch (final RuntimeException e) {
            LOG.warn(
                    "{} cannot use the answer of {} now, and asks again",
                    roster.self().member(),
                    member,
                    e);
            greetLater(member);
            return;
        }
        answers.put(answer);
        listener.onAnswer();
        if (listener.awaitsNewsOf(member)) {
            greetLater(member);
        }
    }

    /** A call to a member has failed, or it is not what it was. What it has said does not count any more. */
    void fail(final String member, final String problem) {
        if (isWanted(member)) {
            answers.putProblem(member, problem);
            greetLater(member);
            listener.onLost(member);
        }
    }

    /** Whether anybody waits for a member's answer: not if it has left the ring meanwhile. */
    private boolean isWanted(final String member) {
        return !isClosed && ring.others().contains(member);
    }

    /** Greets a member after a pause, which grows each time. */
    void greetLater(final String member) {
        if (!planned.add(member)) {
            return;
        }
        final long longestNs = listener.votes() ? LONGEST_QUIET_PAUSE_NS : LONGEST_PAUSE_NS;
        final long pauseNs = pauses.merge(member, FIRST_PAUSE_NS, (before, first) -> Math.min(2 * before, longestNs));
        peers.after(pauseNs, () -> {
            planned.remove(member);
            if (isWanted(member)) {
                greet(member);
            }
        });
    }

    /** The members have changed, so the pauses start anew. */
    void follow() {
        pauses.clear();
    }

    /** Answers that are still to come are for nobody. */
    void close() {
        isClosed = true;
    }
}
