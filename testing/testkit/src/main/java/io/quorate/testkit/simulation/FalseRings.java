package io.quorate.testkit.simulation;

import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaReply;
import java.util.List;
import java.util.function.UnaryOperator;

/** For planted bugs: makes a node report a different ring than it serves. */
final class FalseRings {

    private FalseRings() {}

    /** The ring without its former members. */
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
                ring.cluster(),
                null,
                0);
    }

    /** A copy of a node's reply, with another ring state in it. */
    static TestReply replace(final ReplicaReply reply, final UnaryOperator<RingState> change) {
        final RingState ring = RingStateCodec.decode(reply.bytes(), reply.valueOffset(), reply.valueLength());
        final byte[] encoded = RingStateCodec.encode(change.apply(ring)).array();
        final TestReply copy = TestReply.copyOf(reply);
        final TestReply replaced = TestReply.of(copy.result(), copy.version(), encoded);
        return new TestReply(
                replaced.result(),
                replaced.version(),
                copy.incarnationHigh(),
                copy.incarnationLow(),
                copy.ringEpoch(),
                copy.nodeWallMs(),
                replaced.previous(),
                replaced.previousVersion(),
                replaced.bytes(),
                replaced.valueOffset(),
                replaced.valueLength());
    }
}
