package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.ClusterHistory.Origin;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreHistoryTest {

    @ParameterizedTest
    @CsvSource({
        "UPGRADED, FOUNDED, true, FOUNDED",
        "FOUNDED, UPGRADED, true, FOUNDED",
        "UPGRADED, FOUNDED, false, UPGRADED"
    })
    void shouldCountAsFoundedWhenAnyStoreOfItsClusterHasSeenTheFounding(
            final Origin own, final Origin theirs, final boolean isSameCluster, final Origin expected) {
        final StoreHistory history =
                new StoreHistory(new MemoryEngine(new TestEnv(1)), 0, StoreRoster.Phase.NEW, published -> {});
        final UUID id = history.get().id();
        history.settle(id, own);

        history.merge(ClusterHistory.UNKNOWN.withId(isSameCluster ? id : new UUID(1, 1), theirs));

        assertEquals(ClusterHistory.UNKNOWN.withId(id, expected), history.get());
    }
}
