package io.quorate.engine.internal.ring;

import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a client uses, for commands that also talk to its members by themselves.
 *
 * @param history null for servers without an identity
 * @param seeds the addresses that the user gave
 * @param answers the ring state that each of them has sent last
 * @param isSettled whether all of them have answered or failed
 */
public record FoundCluster(
        RingSnapshot ring,
        @Nullable UUID history,
        List<String> seeds,
        Map<String, RingState> answers,
        boolean isSettled) {

    public static @Nullable UUID historyOf(final RingState told) {
        return ClusterChoice.historyOf(told);
    }

    /** Whether the node is a member with a vote. */
    public static boolean votes(final RingState told) {
        return ClusterChoice.vouches(told);
    }
}
