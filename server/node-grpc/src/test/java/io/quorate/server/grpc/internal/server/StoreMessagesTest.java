package io.quorate.server.grpc.internal.server;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.RangeQuery;
import io.quorate.proto.v1.ScanResponse;
import io.quorate.ring.StoreRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreMessagesTest {

    /** Such a peer takes the listed keys for a look-up, so its entries must not pass for differences. */
    @Test
    void shouldRefuseAnAnswerWhenItDoesNotShowThatAComparisonWasUnderstood() {
        final PeerCall comparison = new PeerCall(
                new StoreRecord("a:1", 1, 1, 1, 1, 1),
                true,
                false,
                0,
                new byte[0],
                new byte[0],
                1,
                List.of(),
                false,
                null,
                false,
                ClusterHistory.UNKNOWN,
                null,
                new RangeQuery(new long[] {0, 9}, 0, false, 0),
                0);
        final ScanResponse.Builder answer = ScanResponse.newBuilder();
        answer.getPeerBuilder().setHistory(StoreMessages.of(comparison).getHistory());

        final String problem = assertThrows(
                        IllegalArgumentException.class, () -> StoreMessages.of(comparison, answer.build()))
                .getMessage();
        assertTrue(problem.contains("does not understand comparisons"), problem);
    }
}
