package io.quorate.node.internal.cleanup;

import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.StoreRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The members of a ring, and their answers to one request.
 *
 * @param ring the ring
 * @param self the name of this node
 * @param answers by member; without this node, and without those that have not answered
 */
record Members(RingSnapshot ring, String self, Map<String, PeerAnswer> answers) {
    /** Asks all other members at once. Each call has a deadline. */
    static void ask(
            final Peers peers,
            final RingSnapshot ring,
            final String self,
            final Function<String, PeerRequest> requestTo,
            final Consumer<Members> then) {
        final Members members = new Members(ring, self, new TreeMap<>());
        final List<String> others = members.others();
        final int[] awaited = {others.size() + 1};
        final Runnable onEnd = () -> {
            if (--awaited[0] == 0) {
                then.accept(members);
            }
        };
        for (final String member : others) {
            peers.call(
                    member,
                    requestTo.apply(member),
                    answer -> {
                        members.answers.put(member, answer);
                        onEnd.run();
                    },
                    problem -> onEnd.run());
        }
        onEnd.run();
    }

    List<String> others() {
        return ring.nodes().stream()
                .map(NodeDescriptor::name)
                .filter(name -> !name.equals(self))
                .toList();
    }

    /** The stores that have given such an answer. */
    List<StoreRecord> storesWith(final Predicate<PeerAnswer> isWanted) {
        return answers.values().stream().filter(isWanted).map(PeerAnswer::self).toList();
    }

    /** Whether all these stores have answered, and none has restarted. */
    boolean include(final List<StoreRecord> stores) {
        return storesWith(answer -> true).containsAll(stores);
    }
}
