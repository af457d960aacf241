package io.quorate.server.grpc.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.message.RangeDigests;
import io.quorate.node.internal.message.RangeQuery;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.ring.Range;
import io.quorate.proto.v1.ScanResponse;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoreMessagesTest {
    private static final StoreRecord STORE = new StoreRecord("a:1", 1, 1, 1, 1, 1);

    /** A request, its result, and the number in which 0.10.0 carries that. */
    record Exchange(PeerRequest request, PeerResult result, long equalParts) {
        ScanResponse.Builder response() {
            return responseTo(request, result);
        }

        PeerResult resultIn(final ScanResponse.Builder response) {
            return StoreMessages.of(callOf(request), response.build()).result();
        }
    }

    static List<Exchange> exchanges() {
        final PeerRequest comparison =
                new PeerRequest.Comparison(1, Range.ALL, new RangeDigests(new long[0], new long[] {7}), false);
        final PeerRequest lookUp =
                new PeerRequest.LookUpInCopy(List.of(new PeerEntry(new byte[] {'k'}, false, 1, 1, new byte[0])));
        final PeerRequest strays = PeerRequest.PurgeAtomic.aboutStrays(1);
        return List.of(
                new Exchange(comparison, new PeerResult.EqualParts(Long.MIN_VALUE + 5), Long.MIN_VALUE + 5),
                new Exchange(comparison, new PeerResult.EqualParts(0), 0),
                new Exchange(lookUp, new PeerResult.HeldInCopy(List.of(), 0, 42), 42),
                new Exchange(lookUp, new PeerResult.HeldInCopy(List.of(), 0, 0), 0),
                new Exchange(strays, new PeerResult.Strays(true), 1),
                new Exchange(strays, new PeerResult.Strays(false), 0));
    }

    @ParameterizedTest
    @MethodSource("exchanges")
    void shouldSendAndReadTheSharedFieldWhenThePeerRunsRelease10(final Exchange exchange) {
        final ScanResponse.Builder response = exchange.response();
        response.getPeerBuilder().clearEqualDigests().clearCopyFloor().clearNoStrays();

        assertEquals(exchange.equalParts(), response.getPeer().getEqualParts());
        assertEquals(exchange.result(), exchange.resultIn(response));
    }

    @ParameterizedTest
    @MethodSource("exchanges")
    void shouldIgnoreTheSharedFieldWhenAResultHasItsOwn(final Exchange exchange) {
        final ScanResponse.Builder response = exchange.response();
        response.getPeerBuilder().setEqualParts(exchange.equalParts() ^ 1);

        assertEquals(exchange.result(), exchange.resultIn(response));
    }

    /** 0.10.0 demands it. */
    @Test
    void shouldSendTheFieldForDigestsWhenItRefusesACallAboutRanges() {
        final PeerRequest digests = new PeerRequest.Digests(1, new RangeQuery(new long[] {0, 9}, 0, false, 0));

        assertTrue(responseTo(digests, new PeerResult.Refused()).getPeer().hasPartDigests());
    }

    private static PeerCall callOf(final PeerRequest request) {
        return request.toCall(STORE, ClusterHistory.UNKNOWN);
    }

    private static ScanResponse.Builder responseTo(final PeerRequest request, final PeerResult result) {
        return StoreMessages.of(
                callOf(request),
                new PeerAnswer(
                        STORE,
                        Standing.VOTES,
                        false,
                        true,
                        null,
                        0,
                        true,
                        1,
                        "",
                        ClusterHistory.UNKNOWN,
                        0,
                        0,
                        0,
                        result));
    }
}
