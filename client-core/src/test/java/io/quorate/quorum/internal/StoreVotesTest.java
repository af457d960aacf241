package io.quorate.quorum.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class StoreVotesTest {
    @Test
    void shouldRefuseAStoreOnlyWhenAnotherReplicaHasAnsweredFromIt() {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        final Random random = new Random(seed);
        final StoreVotes votes = new StoreVotes();
        for (int operation = 0; operation < 2_000; operation++) {
            votes.clear();
            final Map<Integer, UUID> stores = new HashMap<>();
            for (int reply = 0; reply < 20; reply++) {
                final int replica = random.nextInt(OperationLimits.MAX_REPLICAS);
                // Many share a half, or their bit of the filter.
                final UUID store = new UUID(1 + random.nextInt(3), 32L * random.nextInt(4));
                final boolean hasVote = store.equals(stores.get(replica)) || !stores.containsValue(store);

                assertEquals(
                        hasVote,
                        votes.admit(replica, store.getMostSignificantBits(), store.getLeastSignificantBits()),
                        "seed " + seed);
                if (hasVote) {
                    stores.put(replica, store);
                }
            }
        }
    }
}
