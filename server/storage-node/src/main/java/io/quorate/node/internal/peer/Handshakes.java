package io.quorate.node.internal.peer;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.ClusterIdentity;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.StoreRoster.Phase;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.ring.CurrentRing;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends handshakes to the peers, and keeps their answers in {@link PeerAnswers}. Repeats the handshake with backoff for as long as the
 * store waits for news.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class Handshakes {
    private static final Logger LOG = LoggerFactory.getLogger(Handshakes.class);

    private static final long FIRST_PAUSE_NS = 50_000_000;
    private static final long MAX_PAUSE_NS = 1_000_000_000;
    /** A store that votes waits for nobody. It sends handshakes only so that its peers know it. */
    private static final long MAX_PAUSE_WHILE_VOTING_NS = 10_000_000_000L;

    /** The state machine that waits for the answers. */
    public interface Listener {
        /** Whether the store votes. */
        boolean votes();

        /** Whether a peer that has answered needs another handshake. */
        boolean awaitsNewsOf(String member);

        /** A peer has answered. */
        void onAnswer();

        /** A peer does not answer, or a store of another cluster answers in its place. */
        void onLost(String member);
    }

    private final Peers peers;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final ClusterIdentity identity;
    private final CurrentRing ring;
    private final PeerAnswers answers;
    private final Listener listener;
    private final Map<String, Long> pauses = new LinkedHashMap<>();
    /** Peers with a pending handshake. Each has one timer, however many calls fail. */
    private final Set<String> scheduled = new LinkedHashSet<>();

    private boolean isClosed;

    public Handshakes(
            final Peers peers,
            final StoreRoster roster,
            final StoreHistory history,
            final ClusterIdentity identity,
            final CurrentRing ring,
            final PeerAnswers answers,
            final Listener listener) {
        this.peers = peers;
        this.roster = roster;
        this.history = history;
        this.identity = identity;
        this.ring = ring;
        this.answers = answers;
        this.listener = listener;
    }

    /** Asks all peers what they know, and makes this store known to them. */
    public void handshakeAll() {
        ring.others().forEach(this::handshake);
    }

    private void handshake(final String member) {
        // Without a history ID, the peer cannot tell whether this store belongs to its cluster. So such a store
        // announces itself only once it votes.
        final boolean announcesItself = roster.phase() == Phase.VOTED && (history.isSettled() || listener.votes());
        peers.callAnyone(
                member, new PeerRequest.Handshake(announcesItself), this::onAnswer, problem -> fail(member, problem));
    }

    private void onAnswer(final PeerAnswer answer) {
        final String member = answer.member();
        if (!isWanted(member)) {
            return;
        }
        try {
            if (!identity.meet(answer.history(), PeerAnswers.storesOf(answer), answer.hasVoted())) {
                answers.putForeign(answer);
                handshakeLater(member);
                listener.onLost(member);
                return;
            }
            // Durable before the answer counts: this store may be the only witness of these stores later.
            roster.learn(answer.votes() ? PeerAnswers.storesOf(answer) : answer.stores());
        } catch (final RuntimeException e) {
            LOG.warn(
                    "{} cannot use the answer of {} now, and asks again",
                    roster.self().member(),
                    member,
                    e);
            handshakeLater(member);
            return;
        }
        answers.put(answer);
        listener.onAnswer();
        if (listener.awaitsNewsOf(member)) {
            handshakeLater(member);
        }
    }

    /** A call to a peer has failed, or the peer can no longer serve as a source. Its last answer no longer counts. */
    public void fail(final String member, final String problem) {
        if (isWanted(member)) {
            answers.putProblem(member, problem);
            handshakeLater(member);
            listener.onLost(member);
        }
    }

    /** Whether a peer's answer is still needed. It is not after the peer has left the ring. */
    private boolean isWanted(final String member) {
        return !isClosed && ring.others().contains(member);
    }

    /** Sends a handshake to a member after a pause, which grows each time. */
    public void handshakeLater(final String member) {
        if (!scheduled.add(member)) {
            return;
        }
        final long maxNs = listener.votes() ? MAX_PAUSE_WHILE_VOTING_NS : MAX_PAUSE_NS;
        final long pauseNs = pauses.merge(member, FIRST_PAUSE_NS, (before, first) -> Math.min(2 * before, maxNs));
        peers.after(pauseNs, () -> {
            scheduled.remove(member);
            if (isWanted(member)) {
                handshake(member);
            }
        });
    }

    /** Resets the backoff, because the members have changed. */
    public void follow() {
        pauses.clear();
    }

    /** Ignores all answers from now on. */
    public void close() {
        isClosed = true;
    }
}
