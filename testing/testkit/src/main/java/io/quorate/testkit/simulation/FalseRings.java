package io.quorate.testkit.simulation;

import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.testkit.TestReply;
import io.quorate.transport.ReplicaReply;
import java.util.List;
import java.util.function.UnaryOperator;

/** Plants bugs: what nodes tell of their ring is not what they serve. */
final class FalseRings {

    private FalseRings() {}

    /** A ring without the members from before a change. */
    static RingState withNewMembersAlone(final RingState ring) {
        return new RingState(
                false,
                ring.epoch(),
                ring.selfName(),
                ring.members(),
                List.of(),
                RingFingerprint.parse(String.valueOf(ring.fingerprintText()))
                        .withMembers(ring.nodes(), List.of())
                        .text(),
                ring.updatedAtMs(),
                ring.roster(),
                ring.cluster());
    }

    /** A copy of a node's reply, with another ring state in it. */
    static TestReply replace(final ReplicaReply reply, final UnaryOperator<RingState> change) {
        final RingState ring = RingStateCodec.decode(reply.bytes(), reply.valueOffset(), reply.valueLength());
        final byte[] encoded = RingStateCodec.encode(change.apply(ring)).array();
        final TestReply copy = TestReply.copyOf(reply);
        final TestReply told = TestReply.of(copy.result(), copy.version(), encoded);
        return new TestReply(
                told.result(),
                told.version(),
                copy.incarnationHigh(),
                copy.incarnationLow(),
                copy.ringEpoch(),
                copy.nodeWallMs(),
                told.previous(),
                told.previousVersion(),
                told.bytes(),
                told.valueOffset(),
                told.valueLength());
    }
}
