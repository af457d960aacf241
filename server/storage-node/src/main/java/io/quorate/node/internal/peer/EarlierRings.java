package io.quorate.node.internal.peer;

import io.quorate.node.NodeConfig;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.ring.HiddenKeys;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Judges the rings of peers that have not been restarted with this node's list of members yet. An empty store remembers
 * no ring, so only they can tell it that its list would hide keys.
 *
 * <p><b>Threads.</b> That of the {@link io.quorate.node.internal.PeerNetwork}.
 */
final class EarlierRings {
    private record Question(HiddenKeys.Served served, Set<String> emptyMembers, int writeQuorum) {}

    private final NodeConfig config;

    /** Building two rings takes too long to repeat it for each event. */
    private final Map<Question, Boolean> verdicts = new LinkedHashMap<>();

    EarlierRings(final NodeConfig config) {
        this.config = config;
    }

    /** Whether this node's ring could hide keys of the peer's. */
    boolean hidesKeysOf(final PeerAnswer peer, final Set<String> emptyMembers, final int writeQuorum) {
        final String fingerprint = peer.fingerprint();
        if (!(peer.result() instanceof PeerResult.Known known)
                || fingerprint.isEmpty()
                || config.uncheckedEpoch() == config.epoch()) {
            return false;
        }
        return verdicts.computeIfAbsent(
                new Question(new HiddenKeys.Served(peer.ringEpoch(), fingerprint), emptyMembers, writeQuorum),
                question -> HiddenKeys.arePossible(
                        question.served(),
                        membersOf(known, fingerprint),
                        config.ringState(0),
                        config.placement(),
                        emptyMembers,
                        writeQuorum));
    }

    /** Empty if the names alone do not tell the placement, since members have weights or zones, or are changing. */
    private static List<NodeDescriptor> membersOf(final PeerResult.Known peer, final String fingerprint) {
        final List<NodeDescriptor> members =
                peer.members().stream().map(NodeDescriptor::of).toList();
        final RingFingerprint served = RingFingerprint.parse(fingerprint);
        return served.withMembers(members, List.of()).equals(served) ? members : List.of();
    }
}
