package io.quorate.node.internal.peer;

import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerNetwork;
import io.quorate.node.internal.history.Lineage;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.StoreRoster.Phase;
import io.quorate.node.internal.ring.CurrentRing;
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
public final class Greetings {
    private static final Logger LOG = LoggerFactory.getLogger(Greetings.class);
    private static final long FIRST_PAUSE_NS = 50_000_000;
    private static final long MAX_PAUSE_NS = 1_000_000_000;
    /** For a node that votes and only wants to be known. */
    private static final long MAX_PAUSE_WHILE_VOTING_NS = 10_000_000_000L;

    /** Who waits for the answers. */
    public interface Listener {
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
    private final CurrentRing ring;
    private final PeerAnswers answers;
    private final Listener listener;
    private final Map<String, Long> pauses = new LinkedHashMap<>();
    /** Members with a timer to be greeted again: one each, however many calls fail. */
    private final Set<String> scheduled = new LinkedHashSet<>();

    private boolean isClosed;

    public Greetings(
            final Peers peers,
            final StoreRoster roster,
            final StoreHistory history,
            final Lineage lineage,
            final CurrentRing ring,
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
    public void greetAll() {
        ring.others().forEach(this::greet);
    }

    private void greet(final String member) {
        // Without an ID, the other store cannot tell whether this one is of its cluster. A vote shows that.
        final boolean announcesItself = roster.phase() == Phase.VOTED && (history.isSettled() || listener.votes());
        peers.callAnyone(
                member, new PeerRequest.Greeting(announcesItself), this::onAnswer, problem -> fail(member, problem));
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
    public void fail(final String member, final String problem) {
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
    public void greetLater(final String member) {
        if (!scheduled.add(member)) {
            return;
        }
        final long maxNs = listener.votes() ? MAX_PAUSE_WHILE_VOTING_NS : MAX_PAUSE_NS;
        final long pauseNs = pauses.merge(member, FIRST_PAUSE_NS, (before, first) -> Math.min(2 * before, maxNs));
        peers.after(pauseNs, () -> {
            scheduled.remove(member);
            if (isWanted(member)) {
                greet(member);
            }
        });
    }

    /** The members have changed, so the pauses start anew. */
    public void follow() {
        pauses.clear();
    }

    /** Answers that are still to come are for nobody. */
    public void close() {
        isClosed = true;
    }
}
