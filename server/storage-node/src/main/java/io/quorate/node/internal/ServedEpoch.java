package io.quorate.node.internal;

import io.quorate.node.NodeConfig;
import io.quorate.node.StoreFacts;
import io.quorate.node.internal.history.BackupMark;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.ring.HiddenKeys;
import io.quorate.node.internal.ring.RingSuccession;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The last ring that a store has served, which the store remembers across restarts. It exposes the store of another
 * cluster, a node that starts with an old epoch, and a list of members that would hide keys.
 */
public final class ServedEpoch {
    /** Name of the fact; a backup keeps it too. */
    public static final String FACT = "ring";

    private ServedEpoch() {}

    /**
     * Checks that a node may start with a ring.
     *
     * @param facts what the store remembers
     * @param config the node's configuration
     * @throws IllegalArgumentException if the store has served a higher epoch, or another ring with the same epoch,
     *     or if the ring could hide stored keys and its epoch is not the {@link NodeConfig#uncheckedEpoch}
     */
    public static void check(final StoreFacts facts, final NodeConfig config) {
        final RingState next = config.ringState(0);
        final String served = facts.recall(FACT);
        if (served == null) {
            return;
        }
        final int space = served.indexOf(' ');
        final long epoch = Long.parseLong(served.substring(0, space));
        final String fingerprint = served.substring(space + 1);
        if (next.epoch() < epoch) {
            throw new IllegalArgumentException("epoch=" + next.epoch() + " is older than epoch " + epoch
                    + ", which this store has served: start the node with the cluster's --ring or --epoch. If the"
                    + " ring's source has gone back in time, create its ring again with a higher epoch. If this is a"
                    + " backup of another cluster, use 'quorate cluster restore'");
        }
        if (next.epoch() == epoch && !fingerprint.equals(next.fingerprintText())) {
            throw new IllegalArgumentException("epoch=" + epoch + " of this store was another ring, " + fingerprint
                    + ", not " + next.fingerprintText()
                    + ": start the node with its cluster's --ring or --peers, and on its own directory. Raise the epoch"
                    + " only if the members have changed on all nodes");
        }
        if (next.epoch() > epoch
                && next.epoch() != config.uncheckedEpoch()
                && hidesKeys(facts, new HiddenKeys.Served(epoch, fingerprint), config)) {
            throw new IllegalArgumentException(HiddenKeys.advice(epoch, next.epoch()));
        }
    }

    private static boolean hidesKeys(final StoreFacts facts, final HiddenKeys.Served served, final NodeConfig config) {
        final StoreRoster.Summary store = StoreRoster.summaryOf(facts);
        if (BackupMark.isBackup(facts) || (store != null && store.phase() == StoreRoster.Phase.NEW)) {
            // Like an empty store, it gets its keys from members that have passed this check.
            return false;
        }
        final StoreOrigin origin = StoreOrigin.of(facts);
        final RingState ring = origin.ring();
        final List<NodeDescriptor> members = ring == null ? List.of() : RingSuccession.baseOf(ring);
        // A member that an earlier list has added may not have got its keys yet.
        final Set<String> emptyMembers = members.stream()
                .map(NodeDescriptor::name)
                .filter(name -> name.equals(config.selfName())
                        ? origin.lacksData()
                        : store != null && !StoreRoster.knowsStoreOf(facts, name))
                .collect(Collectors.toCollection(TreeSet::new));
        return HiddenKeys.arePossible(
                served, members, config.ringState(0), config.placement(), emptyMembers, origin.writeQuorum());
    }
}
